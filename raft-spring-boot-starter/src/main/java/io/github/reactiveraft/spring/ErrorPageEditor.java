package io.github.reactiveraft.spring;

import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Changes what Spring Boot's error page says. It puts a proxy around the bean {@code ErrorAttributes}, because an
 * application may have its own, and the interface has another package in each generation of Spring Boot.
 */
final class ErrorPageEditor implements BeanPostProcessor {

    static final Set<String> OF_WEBFLUX = Set.of(
            "org.springframework.boot.web.reactive.error.ErrorAttributes",
            "org.springframework.boot.webflux.error.ErrorAttributes");

    private static final Logger LOG = LoggerFactory.getLogger(ErrorPageEditor.class);

    private final Set<String> interfaces;
    private final Edit edit;

    /** Returns the attributes that the bean {@code page} has made for a request, or a changed copy. */
    interface Edit {

        Map<?, ?> apply(Object page, @Nullable Object request, Map<?, ?> attributes);
    }

    ErrorPageEditor(Set<String> interfaces, Edit edit) {
        this.interfaces = interfaces;
        this.edit = edit;
    }

    /**
     * Returns an editor that adds {@link WholeRequest#FIELD} to the error page if the request may have changed data.
     *
     * @param keyedRequest finds the attribute {@link KeyedRequest#NAME} of the request that the bean is given
     */
    static ErrorPageEditor addingField(
            Set<String> interfaces, Function<@Nullable Object, @Nullable Object> keyedRequest) {
        return new ErrorPageEditor(interfaces, (page, request, attributes) -> {
            int status = attributes.get("status") instanceof Integer given ? given : 500;
            if (!WholeRequest.mayHaveChanged(keyedRequest.apply(request), status)) {
                return attributes;
            }
            Map<Object, @Nullable Object> whole = new LinkedHashMap<>(attributes);
            whole.put(WholeRequest.FIELD, true);
            return whole;
        });
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (ClassUtils.getAllInterfacesAsSet(bean).stream().noneMatch(type -> interfaces.contains(type.getName()))
                || hasFinalMethod(ClassUtils.getUserClass(bean))) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        // The proxy extends the bean's class, because the application may inject the bean by that class.
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) call -> edited(bean, call));
        try {
            return proxy.getProxy(bean.getClass().getClassLoader());
        } catch (AopConfigException closed) {
            LOG.debug("The error page stays as it is, because {} cannot be extended", name, closed);
            return bean;
        }
    }

    /** Whether the class has a final method. That would run on the proxy itself, whose fields are empty. */
    private static boolean hasFinalMethod(Class<?> type) {
        return ReflectionUtils.getUniqueDeclaredMethods(
                                type,
                                ReflectionUtils.USER_DECLARED_METHODS.and(
                                        method -> Modifier.isFinal(method.getModifiers())))
                        .length
                > 0;
    }

    private @Nullable Object edited(Object page, MethodInvocation call) throws Throwable {
        Object result = call.proceed();
        if (call.getMethod().getName().equals("getErrorAttributes")
                && call.getMethod().getReturnType() == Map.class
                && call.getArguments().length == 2
                && result instanceof Map<?, ?> attributes) {
            return edit.apply(page, call.getArguments()[0], attributes);
        }
        return result;
    }
}
