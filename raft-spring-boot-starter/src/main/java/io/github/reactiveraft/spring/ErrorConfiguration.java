package io.github.reactiveraft.spring;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.annotation.ResponseEntityResultHandler;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Lets every error response say whether its request may have changed data; see {@link WholeRequest}. */
@Configuration(proxyBeanMethods = false)
@Conditional(ServiceCondition.OrRecords.class)
final class ErrorConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebMvcConfigurer.class)
    @Conditional({ServiceCondition.OrRecords.class, EnabledProperties.ProblemDetails.class})
    static final class WebMvc {

        @Bean
        WebMvcErrors raftWebMvcErrors() {
            return new WebMvcErrors();
        }

        @Bean
        static BeanPostProcessor raftWebMvcErrorPage() {
            return WebMvcErrors.errorPage();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebFluxConfigurer.class)
    @Conditional({ServiceCondition.OrRecords.class, EnabledProperties.ProblemDetails.class})
    static final class WebFlux {

        @Bean
        WebFluxErrors raftWebFluxErrors(ObjectProvider<ResponseEntityResultHandler> entities) {
            return new WebFluxErrors(entities);
        }

        @Bean
        static BeanPostProcessor raftWebFluxErrorPage() {
            return WebFluxErrors.errorPage();
        }
    }
}
