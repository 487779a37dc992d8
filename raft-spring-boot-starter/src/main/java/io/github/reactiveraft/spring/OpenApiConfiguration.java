package io.github.reactiveraft.spring;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/** For an application that has springdoc. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springdoc.core.customizers.GlobalOperationCustomizer")
@Conditional(ServiceCondition.class)
final class OpenApiConfiguration {

    @Bean
    OpenApiHeaders raftOpenApiHeaders() {
        return new OpenApiHeaders();
    }
}
