package io.github.reactiveraft.spring;

import java.util.Set;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Mono;

/**
 * The health indicators {@code raft} and, on a node, {@code raftLiveness}. Their types differ in Spring Boot 3 and 4.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(Endpoint.class)
@Conditional(EnabledProperties.Health.class)
final class HealthConfiguration {

    private static final String READINESS = "raftHealthIndicator";
    private static final String LIVENESS = "raftLivenessHealthIndicator";

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({ReactiveHealthIndicator.class, Endpoint.class})
    @Conditional(EnabledProperties.Health.class)
    static final class BootFour {

        @Bean(READINESS)
        @ConditionalOnMissingBean(name = READINESS, search = SearchStrategy.CURRENT)
        ReactiveHealthIndicator readiness(BeanFactory beans) {
            return indicator(HealthChecks.readiness(beans));
        }

        @Bean(LIVENESS)
        @ConditionalOnNode
        @ConditionalOnMissingBean(name = LIVENESS, search = SearchStrategy.CURRENT)
        ReactiveHealthIndicator liveness(BeanFactory beans) {
            return indicator(HealthChecks.liveness(beans));
        }

        private static ReactiveHealthIndicator indicator(Mono<HealthChecks.Report> check) {
            return () -> check.map(report ->
                    Health.status(report.status()).withDetails(report.details()).build());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = BootThreeIndicator.TYPE)
    @Conditional(EnabledProperties.Health.class)
    static final class BootThree {

        @Bean(READINESS)
        @ConditionalOnMissingBean(name = READINESS, search = SearchStrategy.CURRENT)
        BootThreeIndicator readiness(BeanFactory beans) {
            return new BootThreeIndicator(() -> HealthChecks.readiness(beans));
        }

        @Bean(LIVENESS)
        @ConditionalOnNode
        @ConditionalOnMissingBean(name = LIVENESS, search = SearchStrategy.CURRENT)
        BootThreeIndicator liveness(BeanFactory beans) {
            return new BootThreeIndicator(() -> HealthChecks.liveness(beans));
        }
    }

    /** Not default properties: they would fail the start wherever an indicator that they name is switched off. */
    @Bean
    @ConditionalOnNode
    static BeanPostProcessor raftProbeGroups(BeanFactory beans, Environment environment) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (bean.getClass().getSimpleName().equals("HealthEndpointProperties")
                        && hasProbes(beans, environment)) {
                    BeanWrapper health = PropertyAccessorFactory.forBeanPropertyAccess(bean);
                    health.setAutoGrowNestedPaths(true);
                    includeByDefault(health, "group[readiness]", Set.of("readinessState", "raft"));
                    includeByDefault(health, "group[liveness]", Set.of("livenessState", "raftLiveness"));
                }
                return bean;
            }
        };
    }

    /** By default, Spring Boot 3 has them only in Kubernetes. */
    private static boolean hasProbes(BeanFactory beans, Environment environment) {
        return EnabledProperties.isOn(environment, "management.endpoint.health.probes.enabled", true)
                && beans.containsBean("readinessStateHealthIndicator")
                && beans.containsBean("livenessStateHealthIndicator");
    }

    private static void includeByDefault(BeanWrapper health, String group, Set<String> indicators) {
        if (health.getPropertyValue(group + ".include") == null
                && health.getPropertyValue(group + ".exclude") == null) {
            health.setPropertyValue(group + ".include", indicators);
        }
    }
}
