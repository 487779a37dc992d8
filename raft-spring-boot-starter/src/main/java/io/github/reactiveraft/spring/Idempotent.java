package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.ServiceClient;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a controller's method a {@link ServiceClient} that is {@link ServiceClient#withIdempotencyKey bound} to the
 * {@code Idempotency-Key} of its request. Each command through it runs once, on any thread and after any operator:
 *
 * <pre>{@code
 * Mono<Long> pay(@RequestBody Pay pay, @Idempotent ServiceClient bank) {
 *     return bank.submit(new Fee(pay.account())).then(bank.submit(pay));
 * }
 * }</pre>
 *
 * <p>If the header cannot be used, its commands are refused. Without the header, they have no keys. Add a
 * {@code Qualifier} to choose among several services. For a client that is not a bean, take a
 * {@link ServiceClient.KeySource} instead, and pass it to {@link ServiceClient#withKeysFrom}.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Idempotent {}
