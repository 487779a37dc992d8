package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Refusal;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * The last resort of an application that makes the state machine of a record machine itself. If a refusal or a
 * rejection reaches the error page with the status 500, it gets the status that it has with a service. Every handler,
 * resolver and filter of the application has seen it by then.
 */
@Configuration(proxyBeanMethods = false)
final class UnansweredErrors {

    UnansweredErrors() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebMvcConfigurer.class)
    @Conditional({ServiceCondition.OwnRecordMachine.class, EnabledProperties.ProblemDetails.class})
    static final class WebMvc implements WebMvcConfigurer, HandlerInterceptor {

        @Override
        public void addInterceptors(InterceptorRegistry registry) {
            registry.addInterceptor(this);
        }

        @Override
        public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
            if (request.getDispatcherType() == DispatcherType.ERROR) {
                Object failure = request.getAttribute(RequestDispatcher.ERROR_EXCEPTION);
                Integer status = statusOf(
                        request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE),
                        failure instanceof ServletException wrapper ? wrapper.getCause() : failure);
                if (status != null) {
                    request.setAttribute(RequestDispatcher.ERROR_STATUS_CODE, status);
                    response.setStatus(status);
                }
            }
            return true;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(WebFluxConfigurer.class)
    @Conditional({ServiceCondition.OwnRecordMachine.class, EnabledProperties.ProblemDetails.class})
    static final class WebFlux {

        WebFlux() {}

        @Bean
        static BeanPostProcessor raftErrorPageStatus() {
            return new ErrorPageEditor(ErrorPageEditor.OF_WEBFLUX, WebFlux::withStatus);
        }

        private static Map<?, ?> withStatus(Object page, @Nullable Object request, Map<?, ?> attributes) {
            Method getError = ClassUtils.getMethod(page.getClass(), "getError", ServerRequest.class);
            ReflectionUtils.makeAccessible(getError);
            Integer status = statusOf(attributes.get("status"), ReflectionUtils.invokeMethod(getError, page, request));
            if (status == null) {
                return attributes;
            }
            Map<Object, @Nullable Object> edited = new LinkedHashMap<>(attributes);
            edited.put("status", status);
            edited.replace("error", HttpStatus.valueOf(status).getReasonPhrase());
            return edited;
        }
    }

    /** The status that replaces a 500, or null. It never invites a retry, since the request may be partly done. */
    private static @Nullable Integer statusOf(@Nullable Object given, @Nullable Object thrown) {
        if (!(given instanceof Integer status && status == 500)) {
            return null;
        }
        boolean isOfFuture = thrown instanceof CompletionException || thrown instanceof ExecutionException;
        Object failure = isOfFuture && thrown instanceof Throwable wrapper ? wrapper.getCause() : thrown;
        if (failure instanceof Refusal) {
            return 409;
        }
        if (failure instanceof RaftException.Rejected && !(failure instanceof RaftException.NewerVersion)) {
            return 400;
        }
        return null;
    }
}
