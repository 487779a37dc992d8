package io.github.reactiveraft.spring;

import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.task.TaskExecutor;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.web.accept.ContentNegotiationManager;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitterReturnValueHandler;
import reactor.core.publisher.Mono;

/** Lets server-sent events reach a browser whole and at once, whatever the web stack and its settings are. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(ServerSentEvent.class)
@Conditional(ServiceCondition.class)
final class EventStreamConfiguration {

    /** Without it, nginx holds the events back until its buffer is full. */
    private static final String BUFFERING = "X-Accel-Buffering";

    EventStreamConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebFluxConfigurer.class)
    @Conditional(ServiceCondition.class)
    static final class WebFlux {

        @Bean
        WebFilter raftEventStreamFilter() {
            return (exchange, chain) -> {
                ServerHttpResponse response = exchange.getResponse();
                response.beforeCommit(() -> Mono.fromRunnable(() -> {
                    HttpHeaders headers = response.getHeaders();
                    if (MediaType.TEXT_EVENT_STREAM.equalsTypeAndSubtype(headers.getContentType())
                            && headers.getFirst(BUFFERING) == null) {
                        headers.set(BUFFERING, "no");
                    }
                }));
                return chain.filter(exchange);
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebMvcConfigurer.class)
    @Conditional(ServiceCondition.class)
    static final class WebMvc {

        @Bean
        static BeanPostProcessor raftEventStreams() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (bean instanceof RequestMappingHandlerAdapter adapter) {
                        var handlers = new ArrayList<>(Objects.requireNonNull(adapter.getReturnValueHandlers()));

                        handlers.add(0, new ForServlets(adapter.getReactiveAdapterRegistry()));
                        adapter.setReturnValueHandlers(handlers);
                    }
                    return bean;
                }
            };
        }
    }

    /**
     * Writes streams of {@code ServerSentEvent<String>}. The application's converters may write Latin-1, or put the
     * data in quotes. And a write blocks while a browser does not read, so a few of those would fill the application's
     * pool.
     */
    static final class ForServlets extends ResponseBodyEmitterReturnValueHandler {

        private static final ResolvableType EVENTS = ResolvableType.forClassWithGenerics(
                Publisher.class, ResolvableType.forClassWithGenerics(ServerSentEvent.class, String.class));

        ForServlets(ReactiveAdapterRegistry adapters) {
            super(
                    List.of(new StringHttpMessageConverter(StandardCharsets.UTF_8)),
                    adapters,
                    writers(),
                    new ContentNegotiationManager());
        }

        /** A thread for each write that is under way. They end when they are idle. */
        private static TaskExecutor writers() {
            CustomizableThreadFactory threads = new CustomizableThreadFactory("raft-events-");
            threads.setDaemon(true);
            return Executors.newCachedThreadPool(threads)::execute;
        }

        @Override
        public boolean supportsReturnType(MethodParameter returned) {
            ResolvableType type = ResolvableType.forMethodParameter(returned);
            return EVENTS.isAssignableFrom(type.toClass() == ResponseEntity.class ? type.getGeneric() : type)
                    && !type.hasUnresolvableGenerics()
                    && super.supportsReturnType(returned);
        }

        @Override
        public void handleReturnValue(
                @Nullable Object value, MethodParameter type, ModelAndViewContainer model, NativeWebRequest request)
                throws Exception {
            Objects.requireNonNull(request.getNativeResponse(HttpServletResponse.class))
                    .setHeader(BUFFERING, "no");
            super.handleReturnValue(value, type, model, request);
        }
    }
}
