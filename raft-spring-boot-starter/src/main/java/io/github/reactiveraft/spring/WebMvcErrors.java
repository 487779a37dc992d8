package io.github.reactiveraft.spring;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.MethodParameter;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.http.server.ServletServerHttpResponse;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.handler.HandlerExceptionResolverComposite;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

/** Describes the {@link WholeRequest} on each error that leaves Web MVC. */
@ControllerAdvice
final class WebMvcErrors implements ResponseBodyAdvice<Object>, HandlerInterceptor, WebMvcConfigurer {

    static BeanPostProcessor errorPage() {
        return ErrorPageEditor.addingField(
                Set.of(
                        "org.springframework.boot.web.servlet.error.ErrorAttributes",
                        "org.springframework.boot.webmvc.error.ErrorAttributes"),
                request -> request instanceof RequestAttributes attributes
                        ? attributes.getAttribute(KeyedRequest.NAME, RequestAttributes.SCOPE_REQUEST)
                        : null);
    }

    @Override
    public boolean supports(MethodParameter type, Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    public @Nullable Object beforeBodyWrite(
            @Nullable Object body,
            MethodParameter type,
            MediaType mediaType,
            Class<? extends HttpMessageConverter<?>> converter,
            ServerHttpRequest request,
            ServerHttpResponse response) {
        if (!(request instanceof ServletServerHttpRequest in && response instanceof ServletServerHttpResponse out)) {
            return body;
        }
        Object keyed = in.getServletRequest().getAttribute(KeyedRequest.NAME);
        int status = out.getServletResponse().getStatus();
        WholeRequest.writeHeader(keyed, status, out.getServletResponse()::setHeader);
        return body instanceof ProblemDetail problem && WholeRequest.mayHaveChanged(keyed, status)
                ? WholeRequest.withField(problem)
                : body;
    }

    /** Adds a first resolver, which gives the others an {@link IncompleteTimeoutException} for Spring's timeout. */
    @Override
    public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
        HandlerExceptionResolverComposite all = new HandlerExceptionResolverComposite();
        all.setExceptionResolvers(resolvers);
        resolvers.add(0, (request, response, handler, failure) -> {
            Object attribute = request.getAttribute(KeyedRequest.NAME);
            // Assume an error and set the header now, because an exception handler may write the response itself.
            WholeRequest.writeHeader(attribute, 400, response::setHeader);
            if (failure.getClass() == AsyncRequestTimeoutException.class
                    && !response.isCommitted()
                    && attribute instanceof KeyedRequest keyed
                    && WholeRequest.mayHaveChanged(keyed, 503)) {
                boolean isRepeatable = keyed.protection() == KeyedRequest.Protection.TRUE;
                return all.resolveException(request, response, handler, new IncompleteTimeoutException(isRepeatable));
            }
            return null;
        });
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    /** Writes the header again for the error page, before which the container may have dropped all headers. */
    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        writeHeader(request, response);
        return true;
    }

    /** Writes the header for a controller that only sets an error status, without a body or an exception. */
    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception failure) {
        writeHeader(request, response);
    }

    private static void writeHeader(HttpServletRequest request, HttpServletResponse response) {
        WholeRequest.writeHeader(request.getAttribute(KeyedRequest.NAME), response.getStatus(), response::setHeader);
    }
}
