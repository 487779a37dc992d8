package io.github.reactiveraft.spring;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.StringUtils;

/**
 * The properties that switch parts of the starter off. Spring Boot's conditions would take an empty value or a typo for
 * "off", without a word.
 */
final class EnabledProperties {

    private EnabledProperties() {}

    static boolean isStarterOn(Environment environment) {
        return isOn(environment, "raft.enabled", true);
    }

    static boolean isOn(Environment environment, String property, boolean byDefault) {
        String value = environment.getProperty(property);
        if (!StringUtils.hasText(value)) {
            return byDefault;
        }
        return StartFailureTranslator.checked(
                property,
                () -> Boolean.TRUE.equals(
                        DefaultConversionService.getSharedInstance().convert(value, Boolean.class)));
    }

    static final class Starter implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return isStarterOn(context.getEnvironment());
        }
    }

    static final class ProblemDetails implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return isOn(context.getEnvironment(), "raft.web.problem-details", true);
        }
    }

    static final class RequestBodies implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return isOn(context.getEnvironment(), "raft.web.request-bodies", true);
        }
    }

    static final class Health implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            boolean byDefault = isOn(environment, "management.health.defaults.enabled", true);
            return isOn(environment, "management.health.raft.enabled", byDefault);
        }
    }
}
