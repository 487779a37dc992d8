package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.ServiceClient;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Whether the cluster runs a service. */
class ServiceCondition implements ConfigurationCondition {

    /** The beans of the application are not known earlier. */
    @Override
    public ConfigurationPhase getConfigurationPhase() {
        return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return matches(new StateMachineBeanFinder(requireNonNull(context.getBeanFactory()), context.getEnvironment()));
    }

    boolean matches(StateMachineBeanFinder machine) {
        return machine.runsService();
    }

    /**
     * Or a record machine, whose errors get the same answers. An application that makes the state machine itself may
     * have its own answers in a place that an advice would come before. It keeps them, unless it asks for these.
     */
    static final class OrRecords extends ServiceCondition {

        /** By name, because each needs a library. */
        private static final List<String> ERROR_HANDLERS = List.of(
                "jakarta.servlet.Filter",
                "org.springframework.boot.web.servlet.AbstractFilterRegistrationBean",
                "org.springframework.web.server.WebFilter",
                "org.springframework.web.server.WebExceptionHandler",
                "org.springframework.web.servlet.HandlerExceptionResolver",
                "org.springframework.boot.web.reactive.error.ErrorAttributes",
                "org.springframework.boot.web.servlet.error.ErrorAttributes",
                "org.springframework.boot.web.servlet.error.ErrorController",
                "org.springframework.boot.webflux.error.ErrorAttributes",
                "org.springframework.boot.webmvc.error.ErrorAttributes",
                "org.springframework.boot.webmvc.error.ErrorController");

        private static final Pattern OF_FRAMEWORK = Pattern.compile(
                "org\\.springframework\\..*|io\\.github\\.reactiveraft\\.spring\\.\\w+Configuration(\\$.*)?");

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConfigurableListableBeanFactory beans = requireNonNull(context.getBeanFactory());
            Environment environment = context.getEnvironment();
            StateMachineBeanFinder machine = new StateMachineBeanFinder(beans, environment);
            return machine.runsService()
                    || machine.isRecordBean()
                    || (machine.runsRecords()
                            && EnabledProperties.isOn(
                                    environment, "raft.web.problem-details", !mayAnswerErrors(beans)));
        }

        private static boolean mayAnswerErrors(ConfigurableListableBeanFactory beans) {
            ClassLoader loader = beans.getBeanClassLoader();
            return ERROR_HANDLERS.stream()
                    .filter(type -> ClassUtils.isPresent(type, loader))
                    .flatMap(type -> Stream.of(
                            beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false)))
                    .anyMatch(bean -> !(beans.containsBeanDefinition(bean)
                            && beans.getBeanDefinition(bean) instanceof AnnotatedBeanDefinition declared
                            && OF_FRAMEWORK
                                    .matcher(declared.getMetadata().getClassName())
                                    .matches()));
        }
    }

    /**
     * Or a {@code RecordMachine} bean. An application that makes the state machine itself keeps the mapping of Jackson,
     * because that of a service refuses bodies which it has accepted so far.
     */
    static final class OrRecordBean extends ServiceCondition {

        @Override
        boolean matches(StateMachineBeanFinder machine) {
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
