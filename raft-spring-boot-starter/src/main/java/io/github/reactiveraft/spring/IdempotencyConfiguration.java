package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.ServiceClient;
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
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.HandlerMethodReturnValueHandlerComposite;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.reactive.BindingContext;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.SyncHandlerMethodArgumentResolver;
import org.springframework.web.reactive.result.method.annotation.ArgumentResolverConfigurer;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.servlet.HandlerExceptionResolver;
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
@Conditional(ServiceCondition.OrRecords.class)
final class IdempotencyConfiguration {

    IdempotencyConfiguration() {}

    @Bean
    static IdempotencyKeys raftIdempotencyKeys(Environment environment) {
        Binder binder = Binder.get(environment);
        return new IdempotencyKeys(
                binder.bind("raft.web.idempotency-keys", RaftProperties.KeyMode.class)
                        .orElse(RaftProperties.KeyMode.AUTO),
                binder.bind("raft.web.write-legacy-keys", Boolean.class).orElse(false));
    }

    private static Object argument(
            MethodParameter parameter, @Nullable Object request, AutowireCapableBeanFactory beans) {
        ServiceClient.KeySource keys = ((KeyedRequest) Objects.requireNonNull(request, "request")).bound();
        if (parameter.getParameterType() == ServiceClient.KeySource.class) {
            return keys;
        }
        if (parameter.getParameterType() == ServiceClient.class
                && beans.resolveDependency(new DependencyDescriptor(parameter, true), null)
                        instanceof ServiceClient client) {
            return client.withKeysFrom(keys);
        }
        throw new IllegalStateException("@Idempotent is for a ServiceClient or a KeySource, but is on " + parameter);
    }

    /** It has the lowest precedence, so that it sees the principal that other filters set. */
    record ForWebFlux(IdempotencyKeys keys, AutowireCapableBeanFactory beans)
            implements WebFilter, WebFluxConfigurer, SyncHandlerMethodArgumentResolver {

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            if (exchange.getRequest().getHeaders().getFirst(RequestKey.HEADER) == null) {
                return serve(exchange, chain, null);
            }
            SortedMap<String, List<String>> headers = new TreeMap<>();
            exchange.getRequest()
                    .getHeaders()
                    .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            return exchange.<Principal>getPrincipal()
                    .singleOptional()
                    .flatMap(user -> serve(exchange, chain, RequestKey.of(headers, user.orElse(null))));
        }

        private Mono<Void> serve(ServerWebExchange exchange, WebFilterChain chain, @Nullable RequestKey key) {
            KeyedRequest request = new KeyedRequest(
                    keys,
                    key,
                    exchange.getRequest().getMethod().name(),
                    () -> exchange.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE));
            exchange.getAttributes().put(KeyedRequest.NAME, request);
            exchange.getResponse()
                    .beforeCommit(() -> Mono.fromRunnable(
                            () -> request.writeHeader(exchange.getResponse().getHeaders()::set)));
            // A controller is called during the subscription, or when the body has arrived.
            ServerHttpRequest carrying = new ServerHttpRequestDecorator(exchange.getRequest()) {
                @Override
                public Flux<DataBuffer> getBody() {
                    return Flux.from(PresentRequest.carry(request, super.getBody()));
                }
            };
            return Mono.fromDirect(PresentRequest.carry(
                            request,
                            chain.filter(
                                    key == null
                                            ? exchange
                                            : exchange.mutate()
                                                    .request(carrying)
                                                    .build())))
                    .doFinally(signal -> request.end())
                    .contextWrite(Context.of(KeyedRequest.NAME, request));
        }

        @Override
        public void configureArgumentResolvers(ArgumentResolverConfigurer resolvers) {
            resolvers.addCustomResolver(this);
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return parameter.hasParameterAnnotation(Idempotent.class);
        }

        @Override
        public Object resolveArgumentValue(
                MethodParameter parameter, BindingContext binding, ServerWebExchange exchange) {
            return argument(parameter, exchange.getAttribute(KeyedRequest.NAME), beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HandlerMapping.class)
    @Conditional(ServiceCondition.OrRecords.class)
    static final class WebFlux {

        @Bean
        ForWebFlux raftIdempotencyFilter(IdempotencyKeys keys, AutowireCapableBeanFactory beans) {
            return new ForWebFlux(keys, beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebMvcConfigurer.class)
    @Conditional(ServiceCondition.OrRecords.class)
    static final class WebMvc {

        @Bean
        ForServlets raftIdempotencyInterceptor(IdempotencyKeys keys, AutowireCapableBeanFactory beans) {
            return new ForServlets(keys, beans);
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

    record ForServlets(IdempotencyKeys keys, AutowireCapableBeanFactory beans)
            implements WebMvcConfigurer, HandlerInterceptor, HandlerMethodArgumentResolver {

        @Override
        public void addInterceptors(InterceptorRegistry registry) {
            registry.addInterceptor(this).order(Ordered.LOWEST_PRECEDENCE);
        }

        /** It is called again when an asynchronous result is there. */
        @Override
        public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
            if (request.getAttribute(KeyedRequest.NAME) == null) {
                request.setAttribute(
                        KeyedRequest.NAME, new KeyedRequest(keys, keyOf(request), request.getMethod(), () -> handler));
            }
            writeHeader(request, response);
            return true;
        }

        private static @Nullable RequestKey keyOf(HttpServletRequest request) {
            if (request.getHeader(RequestKey.HEADER) == null) {
                return null;
            }
            SortedMap<String, List<String>> headers = new TreeMap<>();
            for (String name : Collections.list(request.getHeaderNames())) {
                headers.put(name.toLowerCase(Locale.ROOT), Collections.list(request.getHeaders(name)));
            }
            return RequestKey.of(headers, request.getUserPrincipal());
        }

        /** This resolver handles no error, but sees each before its response is written. */
        @Override
        public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
            resolvers.add(0, (request, response, handler, failure) -> {
                writeHeader(request, response);
                return null;
            });
        }

        private static void writeHeader(HttpServletRequest request, HttpServletResponse response) {
            if (request.getAttribute(KeyedRequest.NAME) instanceof KeyedRequest keyed) {
                keyed.writeHeader(response::setHeader);
            }
        }

        @Override
        public void afterCompletion(
                HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception failure) {
            writeHeader(request, response);
            if (request.getAttribute(KeyedRequest.NAME) instanceof KeyedRequest keyed) {
                keyed.end();
            }
        }

        @Override
        public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
            resolvers.add(this);
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return parameter.hasParameterAnnotation(Idempotent.class);
        }

        @Override
        public Object resolveArgument(
                MethodParameter parameter,
                @Nullable ModelAndViewContainer model,
                NativeWebRequest request,
                @Nullable WebDataBinderFactory binders) {
            return argument(parameter, request.getAttribute(KeyedRequest.NAME, RequestAttributes.SCOPE_REQUEST), beans);
        }
    }

    /** Puts the request into the context of what a controller of Web MVC returns, for commands on other threads. */
    record WithContext(HandlerMethodReturnValueHandler others) implements HandlerMethodReturnValueHandler {

        @Override
        public boolean supportsReturnType(MethodParameter type) {
            return others.supportsReturnType(type);
        }

        @Override
        public void handleReturnValue(
                @Nullable Object value, MethodParameter type, ModelAndViewContainer model, NativeWebRequest request)
                throws Exception {
            Object result = value;
            if (request.getAttribute(KeyedRequest.NAME, RequestAttributes.SCOPE_REQUEST) instanceof KeyedRequest keyed
                    && request.getNativeResponse() instanceof HttpServletResponse response) {
                keyed.writeHeader(response::setHeader);
                result = within(Context.of(KeyedRequest.NAME, keyed), value);
            }
            others.handleReturnValue(result, type, model, request);
        }

        private static @Nullable Object within(Context context, @Nullable Object value) {
            if (value instanceof Mono<?> one) {
                return one.contextWrite(context);
            } else if (value instanceof ResponseEntity<?> entity && entity.getBody() instanceof Publisher<?> body) {
                return ResponseEntity.status(entity.getStatusCode())
                        .headers(entity.getHeaders())
                        .body(within(context, body));
            }
            return value instanceof Flux<?> many ? many.contextWrite(context) : value;
        }
    }
}
