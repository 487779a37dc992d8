package io.github.reactiveraft.spring;

import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.ProblemDetail;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/**
 * The beans of an application whose cluster runs a service or a record machine. Other applications get none of them.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(ServiceCondition.OrRecords.class)
final class ServiceConfiguration {

    ServiceConfiguration() {}

    /** For both WebFlux and Web MVC. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ProblemDetail.class)
    @Conditional(ServiceCondition.OrRecords.class)
    static final class Web {

        @Bean
        @Conditional(EnabledProperties.ProblemDetails.class)
        ProblemAdvice raftProblemAdvice(BeanFactory beans) {
            return new ProblemAdvice(new ShownRefusals(beans));
        }

        @Bean
        @Conditional(ServiceCondition.OrRecordBean.class)
        static BeanPostProcessor raftJsonViewCheck(Environment environment) {
            return new JsonViewCheck(environment.getProperty("raft.web.request-bodies", Boolean.class, true));
        }

        /** Spring Boot puts such beans before Jackson's converter. */
        @Bean
        @Conditional({ServiceCondition.OrRecordBean.class, EnabledProperties.RequestBodies.class})
        RequestBodies.ForServlets raftRequestConverter(BeanFactory beans) {
            return new RequestBodies.ForServlets(WebJson.of(beans), any -> true);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebMvcConfigurer.class)
    @Conditional({ServiceCondition.OrRecordBean.class, EnabledProperties.RequestBodies.class})
    static final class WebMvc {

        /**
         * An application can put its own converters first, or drop that of the starter with {@code @EnableWebMvc}. They
         * keep their commands, except those in which they would take a missing field for 0 instead of its default.
         */
        @Bean
        static BeanPostProcessor raftRequestDefaults(BeanFactory beans) {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessBeforeInitialization(Object bean, String name) {
                    if (bean instanceof RequestMappingHandlerAdapter adapter) {
                        Map<Class<?>, Boolean> known = new ConcurrentHashMap<>();
                        var converters = new ArrayList<>(adapter.getMessageConverters());
                        converters.add(
                                0,
                                new RequestBodies.ForServlets(
                                        WebJson.of(beans), type -> known.computeIfAbsent(type, WebJson::hasDefaults)));
                        adapter.setMessageConverters(converters);
                    }
                    return bean;
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebFluxConfigurer.class)
    @Conditional({ServiceCondition.OrRecordBean.class, EnabledProperties.RequestBodies.class})
    static final class WebFlux {

        @Bean
        WebFluxConfigurer raftRequestDecoder(BeanFactory beans) {
            return new WebFluxConfigurer() {
                @Override
                public void configureHttpMessageCodecs(ServerCodecConfigurer codecs) {
                    codecs.customCodecs().registerWithDefaultConfig(new RequestBodies.ForWebFlux(WebJson.of(beans)));
                }
            };
        }
    }
}
