package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.ServiceClient;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of a controller method that receives a {@link ServiceClient} that is
 * {@link ServiceClient#withIdempotencyKey bound} to the {@code Idempotency-Key} header of the HTTP request. If the
 * request is repeated with the same key, each command submitted through this client still runs only once. That holds on
 * any thread and after any operator:
 *
 * <pre>{@code
 * Mono<Long> pay(@RequestBody Pay pay, @Idempotent ServiceClient bank) {
 *     return bank.submit(new Fee(pay.account())).then(bank.submit(pay));
 * }
 * }</pre>
 *
 * <p>If the header is present but cannot be used, the client's commands are refused. Without the header, they run
 * without idempotency keys. Add a {@code Qualifier} to choose among several services. For a client that is not a bean,
 * declare a parameter of type {@link ServiceClient.KeySource} instead, and pass it to
 * {@link ServiceClient#withKeysFrom}.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Idempotent {}
