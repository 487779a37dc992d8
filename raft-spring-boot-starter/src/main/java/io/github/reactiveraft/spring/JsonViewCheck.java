package io.github.reactiveraft.spring;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Collection;
import java.util.function.Predicate;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.stereotype.Controller;
import org.springframework.util.ReflectionUtils;

/** Refuses a controller whose {@code @JsonView} would be ignored, because Jackson does not read or write that JSON. */
record JsonViewCheck(boolean readsBodies) implements BeanPostProcessor {

    static final String VIEW = "com.fasterxml.jackson.annotation.JsonView";

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (AnnotatedElementUtils.hasAnnotation(bean.getClass(), Controller.class)) {
            ReflectionUtils.doWithMethods(bean.getClass(), this::check, ReflectionUtils.USER_DECLARED_METHODS);
        }
        return bean;
    }

    private void check(Method method) {
        if (hasView(method)
                && mentions(
                        ResolvableType.forMethodReturnType(method),
                        type -> type.toClass() == ServerSentEvent.class
                                && type.getGeneric().toClass() == String.class)) {
            throw refusal(
                    method,
                    "a stream of ServerSentEvents",
                    "Follow a table that has only the fields to show, or use @JsonIgnore");
        }
        for (Parameter parameter : method.getParameters()) {
            if (readsBodies
                    && hasView(parameter)
                    && mentions(
                            ResolvableType.forType(parameter.getParameterizedType()),
                            type -> RequestBodies.isRequest(type.toClass()))
                    && !Collection.class.isAssignableFrom(parameter.getType())) {
                throw refusal(
                        method,
                        "a command or query in a request body",
                        "Mark the fields READ_ONLY, or set raft.web.request-bodies=false");
            }
        }
    }

    private static boolean hasView(AnnotatedElement element) {
        return MergedAnnotations.from(element).isPresent(VIEW);
    }

    /** Looks into wrappers such as {@code ResponseEntity<Flux<T>>}. */
    private static boolean mentions(ResolvableType type, Predicate<ResolvableType> wanted) {
        return wanted.test(type)
                || wanted.test(type.getGeneric())
                || wanted.test(type.getGeneric().getGeneric());
    }

    private static RaftStartException refusal(Method method, String what, String action) {
        return new RaftStartException(
                method.getDeclaringClass().getSimpleName() + "." + method.getName()
                        + " has @JsonView, which does not apply to " + what,
                action,
                null);
    }
}
