package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.ServiceClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Whether the cluster runs a service. */
class ServiceCondition implements ConfigurationCondition {

    /** The beans of the application are not known earlier. */
    @Override
    public ConfigurationPhase getConfigurationPhase() {
        return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Environment environment = context.getEnvironment();
        return matches(new StateMachineBeanFinder(requireNonNull(context.getBeanFactory()), environment), environment);
    }

    boolean matches(StateMachineBeanFinder machine, Environment environment) {
        return machine.runsService();
    }

    /**
     * Whether the cluster runs a service or a record machine. If the application makes the state machine of a record
     * machine itself, it must also set {@code raft.web.problem-details}, because the starter's advice could otherwise
     * take errors away from its own error handling.
     */
    static final class OrRecords extends ServiceCondition {

        @Override
        boolean matches(StateMachineBeanFinder machine, Environment environment) {
            return machine.runsService()
                    || machine.isRecordBean()
                    || (machine.runsRecords()
                            && EnabledProperties.isOn(environment, "raft.web.problem-details", false));
        }
    }

    /** Whether the cluster runs a record machine whose errors are left to the application. */
    static final class OwnRecordMachine extends ServiceCondition {

        @Override
        boolean matches(StateMachineBeanFinder machine, Environment environment) {
            return !new OrRecords().matches(machine, environment) && machine.runsRecords();
        }
    }

    /**
     * Whether the cluster runs a service or a {@code RecordMachine} bean. An application that makes the state machine
     * itself keeps Jackson's JSON mapping, because a service's mapping would refuse some bodies that Jackson accepts.
     */
    static final class OrRecordBean extends ServiceCondition {

        @Override
        boolean matches(StateMachineBeanFinder machine, Environment environment) {
            return machine.runsService() || machine.isRecordBean();
        }
    }

    /** Explains the condition to whoever injects its beans in vain, before Spring Boot gives its general advice. */
    @Order(0)
    static final class Analyzer extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

        /** By name, because one of them needs spring-web. */
        private static final List<String> BEANS =
                List.of(ServiceClient.class.getName(), "io.github.reactiveraft.spring.ServerSentEvents");

        private final Environment environment;

        Analyzer(Environment environment) {
            this.environment = environment;
        }

        @Override
        protected @Nullable FailureAnalysis analyze(Throwable root, NoSuchBeanDefinitionException missing) {
            Class<?> type = missing.getBeanType();
            if (type != null && BEANS.contains(type.getName()) && missing.getNumberOfBeansFound() > 1) {
                return new FailureAnalysis(
                        "A bean needs one " + type.getSimpleName() + ", but there are several: " + missing.getMessage(),
                        "Add @Qualifier with the name of the Service bean",
                        missing);
            }
            if (type == RaftNode.class && HostingCondition.isOn(environment)) {
                return new FailureAnalysis(
                        "A bean needs a RaftNode, but " + HostingCondition.PROPERTY + " is set",
                        "Inject the RaftHost for the member itself, and a ServiceClient or RaftClient for calls",
                        missing);
            }
            if (type == RecordClient.class && missing.getNumberOfBeansFound() == 0) {
                return new FailureAnalysis(
                        "A bean needs a RecordClient, but the starter runs no record machine",
                        "Declare a StateMachine bean that returns machine() of your RecordMachine",
                        missing);
            }
            if (type == null || !BEANS.contains(type.getName()) || missing.getNumberOfBeansFound() > 0) {
                return null;
            }
            return new FailureAnalysis(
                    "A bean needs " + type.getSimpleName()
                            + ", but the application has no service, or the starter is switched off",
                    "Declare a Service bean; with @RaftTest, name its configuration class. In a remote client, it is"
                            + " enough to set raft.service to the name of the service"
                            + ". A @Qualifier must be the name of a Service bean",
                    missing);
        }
    }
}
