package io.github.reactiveraft.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Mono;

/**
 * Makes a health indicator of Spring Boot 3, by reflection: its types were in a jar that Spring Boot 4 has too, so one
 * compilation cannot see both.
 */
final class BootThreeIndicator implements FactoryBean<Object> {

    static final String TYPE = "org.springframework.boot.actuate.health.ReactiveHealthIndicator";

    private final Class<?> indicator = load(TYPE);
    private final Class<?> health = load("org.springframework.boot.actuate.health.Health");
    private final Supplier<Mono<HealthChecks.Report>> checks;

    /** @param checks is asked late, because Spring makes this factory early to learn its type */
    BootThreeIndicator(Supplier<Mono<HealthChecks.Report>> checks) {
        this.checks = checks;
    }

    @Override
    public Class<?> getObjectType() {
        return indicator;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public Object getObject() {
        Mono<HealthChecks.Report> check = checks.get();
        return Proxy.newProxyInstance(
                indicator.getClassLoader(), new Class<?>[] {indicator}, (proxy, method, arguments) -> {
                    if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    return switch (method.getName()) {
                        case "equals" -> proxy == arguments[0];
                        case "health" -> check.flatMap(report -> Mono.fromCallable(() -> healthOf(report)));
                        default -> method.invoke(this, arguments);
                    };
                });
    }

    private Object healthOf(HealthChecks.Report report) throws ReflectiveOperationException {
        Object builder = health.getMethod("status", String.class).invoke(null, report.status());
        builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details());
        return builder.getClass().getMethod("build").invoke(builder);
    }

    private static Class<?> load(String name) {
        return ClassUtils.resolveClassName(name, BootThreeIndicator.class.getClassLoader());
    }
}
