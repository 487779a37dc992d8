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
 * Adds the field of {@link WholeRequest} to Spring Boot's error page. It puts a proxy around the bean
 * {@code ErrorAttributes}, because an application may have its own, and the interface has another package in each
 * generation of Spring Boot.
 */
final class ErrorPageField implements BeanPostProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorPageField.class);

    private final Set<String> interfaces;
    private final Function<@Nullable Object, @Nullable Object> keyedRequest;

    /** @param keyedRequest finds the attribute {@link KeyedRequest#NAME} of the request that the bean is given */
    ErrorPageField(Set<String> interfaces, Function<@Nullable Object, @Nullable Object> keyedRequest) {
        this.interfaces = interfaces;
        this.keyedRequest = keyedRequest;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (ClassUtils.getAllInterfacesAsSet(bean).stream().noneMatch(type -> interfaces.contains(type.getName()))
                || hasFinalMethod(ClassUtils.getUserClass(bean))) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        // The application may inject the bean by its class.
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) this::withField);
        try {
            return proxy.getProxy(bean.getClass().getClassLoader());
        } catch (AopConfigException closed) {
            LOG.debug("The error page lacks {}, because {} cannot be extended", WholeRequest.FIELD, name, closed);
            return bean;
        }
    }

    /** Such a method would run on the proxy, whose fields are empty. */
    private static boolean hasFinalMethod(Class<?> type) {
        return ReflectionUtils.getUniqueDeclaredMethods(
                                type,
                                ReflectionUtils.USER_DECLARED_METHODS.and(
                                        method -> Modifier.isFinal(method.getModifiers())))
                        .length
                > 0;
    }

    private @Nullable Object withField(MethodInvocation call) throws Throwable {
        Object result = call.proceed();
        if (call.getMethod().getName().equals("getErrorAttributes")
                && call.getMethod().getReturnType() == Map.class
                && call.getArguments().length == 2
                && result instanceof Map<?, ?> attributes
                && WholeRequest.mayHaveChanged(
                        keyedRequest.apply(call.getArguments()[0]),
                        attributes.get("status") instanceof Integer status ? status : 500)) {
            Map<Object, @Nullable Object> whole = new LinkedHashMap<>(attributes);
            whole.put(WholeRequest.FIELD, true);
            return whole;
        }
        return result;
    }
}
