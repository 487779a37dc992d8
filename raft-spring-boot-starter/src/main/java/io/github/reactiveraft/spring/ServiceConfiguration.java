package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.ProblemDetail;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.web.reactive.config.WebFluxConfigurer;

/** The beans of an application whose cluster runs a service. Other applications get none of them. */
@Configuration(proxyBeanMethods = false)
@Conditional(ServiceCondition.class)
final class ServiceConfiguration {

    @Bean
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @Conditional(HostingCondition.Off.class)
    ServiceClient raftServiceClient(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft) {
        return ServiceClient.of(raft);
    }

    /** For both WebFlux and Web MVC. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ProblemDetail.class)
    @Conditional(ServiceCondition.class)
    static final class Web {

        @Bean
        @Conditional(HostingCondition.Off.class)
        ServerSentEvents raftServerSentEvents(ServiceClient client, WatchShutdown watches) {
            return new ServerSentEvents(client, SharedSchedulers.timers(), watches.ended());
        }

        @Bean
        @Conditional(EnabledProperties.ProblemDetails.class)
        ProblemAdvice raftProblemAdvice() {
            return new ProblemAdvice();
        }

        /** Spring Boot puts such beans before Jackson's converter. */
        @Bean
        @Conditional(EnabledProperties.RequestBodies.class)
        RequestBodies.ForServlets raftRequestConverter() {
            return new RequestBodies.ForServlets();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebFluxConfigurer.class)
    @Conditional({ServiceCondition.class, EnabledProperties.RequestBodies.class})
    static final class WebFlux {

        @Bean
        WebFluxConfigurer raftRequestDecoder() {
            return new WebFluxConfigurer() {
                @Override
                public void configureHttpMessageCodecs(ServerCodecConfigurer codecs) {
                    codecs.customCodecs().registerWithDefaultConfig(new RequestBodies.ForWebFlux());
                }
            };
        }
    }
}
