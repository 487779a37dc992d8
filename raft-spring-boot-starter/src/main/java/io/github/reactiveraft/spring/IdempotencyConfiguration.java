package io.github.reactiveraft.spring;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.HandlerMethodReturnValueHandlerComposite;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/** Brings the header {@code Idempotency-Key} of a request to the commands that its controller submits. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(RequestAttributes.class)
@Conditional(ServiceCondition.class)
final class IdempotencyConfiguration {

    IdempotencyConfiguration() {}

    @Bean
    static IdempotencyKeys raftIdempotencyKeys(Environment environment) {
        return new IdempotencyKeys(Binder.get(environment)
                .bind("raft.web.idempotency-keys", RaftProperties.KeyMode.class)
                .orElse(RaftProperties.KeyMode.AUTO));
    }

    /** It has the lowest precedence, so that it sees the principal that other filters set. */
    record ForWebFlux(IdempotencyKeys keys) implements WebFilter {

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            if (keys.mode() == RaftProperties.KeyMode.OFF
                    || exchange.getRequest().getHeaders().getFirst(KeyedRequest.HEADER) == null) {
                return chain.filter(exchange);
            }
            SortedMap<String, List<String>> headers = new TreeMap<>();
            exchange.getRequest()
                    .getHeaders()
                    .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            return exchange.<Principal>getPrincipal()
                    .singleOptional()
                    .map(user -> new KeyedRequest(
                            keys,
                            headers,
                            user.orElse(null),
                            () -> exchange.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE)))
                    .flatMap(request -> chain.filter(exchange)
                            .doOnSuccess(none -> {
                                HttpStatusCode status = exchange.getResponse().getStatusCode();
                                request.onAnswered(
                                        exchange.getRequest().getMethod().name(),
                                        status == null ? 200 : status.value());
                            })
                            .contextWrite(Context.of(KeyedRequest.NAME, request)));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HandlerMapping.class)
    @Conditional(ServiceCondition.class)
    static final class WebFlux {

        @Bean
        WebFilter raftIdempotencyFilter(IdempotencyKeys keys) {
            return new ForWebFlux(keys);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebMvcConfigurer.class)
    @Conditional(ServiceCondition.class)
    static final class WebMvc {

        @Bean
        WebMvcConfigurer raftIdempotencyInterceptor(IdempotencyKeys keys) {
            return new WebMvcConfigurer() {
                @Override
                public void addInterceptors(InterceptorRegistry registry) {
                    registry.addInterceptor(new ForServlets(keys)).order(Ordered.LOWEST_PRECEDENCE);
                }
            };
        }

        @Bean
        static BeanPostProcessor raftIdempotencyContext() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (bean instanceof RequestMappingHandlerAdapter adapter) {
                        var handlers = new ArrayList<>(Objects.requireNonNull(adapter.getReturnValueHandlers()));
                        handlers.add(
                                0,
                                new WithContext(new HandlerMethodReturnValueHandlerComposite().addHandlers(handlers)));
                        adapter.setReturnValueHandlers(handlers);
                    }
                    return bean;
                }
            };
        }
    }

    record ForServlets(IdempotencyKeys keys) implements HandlerInterceptor {

        /** It is called again when an asynchronous result is there. */
        @Override
        public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
            if (keys.mode() != RaftProperties.KeyMode.OFF
                    && request.getHeader(KeyedRequest.HEADER) != null
                    && request.getAttribute(KeyedRequest.NAME) == null) {
                SortedMap<String, List<String>> headers = new TreeMap<>();
                for (String name : Collections.list(request.getHeaderNames())) {
                    headers.put(name.toLowerCase(Locale.ROOT), Collections.list(request.getHeaders(name)));
                }
                request.setAttribute(
                        KeyedRequest.NAME, new KeyedRequest(keys, headers, request.getUserPrincipal(), () -> handler));
            }
            return true;
        }

        @Override
        public void afterCompletion(
                HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception failure) {
            if (failure == null && request.getAttribute(KeyedRequest.NAME) instanceof KeyedRequest keyed) {
                keyed.onAnswered(request.getMethod(), response.getStatus());
            }
        }
    }

    /** Puts the request into the context of what a controller of Web MVC returns, for commands on other threads. */
    record WithContext(HandlerMethodReturnValueHandler others) implements HandlerMethodReturnValueHandler {

        @Override
        public boolean supportsReturnType(MethodParameter type) {
            return Publisher.class.isAssignableFrom(type.getParameterType());
        }

        @Override
        public void handleReturnValue(
                @Nullable Object value, MethodParameter type, ModelAndViewContainer model, NativeWebRequest request)
                throws Exception {
            Object keyed = request.getAttribute(KeyedRequest.NAME, RequestAttributes.SCOPE_REQUEST);
            Object result = value;
            if (keyed != null && value instanceof Mono<?> one) {
                result = one.contextWrite(Context.of(KeyedRequest.NAME, keyed));
            } else if (keyed != null && value instanceof Flux<?> many) {
                result = many.contextWrite(Context.of(KeyedRequest.NAME, keyed));
            }
            others.handleReturnValue(result, type, model, request);
        }
    }
}
