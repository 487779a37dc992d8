package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.ServiceClient;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.List;
import java.util.stream.Stream;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.web.method.HandlerMethod;

/**
 * Makes springdoc show the headers that an {@link Idempotent} parameter stands for, in place of that parameter. It
 * first marks the operations, and adds the headers only to the finished document, so that it can skip the headers that
 * the application has declared itself.
 */
final class OpenApiHeaders implements GlobalOperationCustomizer, GlobalOpenApiCustomizer {

    private static final String MARK = "x-raft-idempotent";
    private static final String PROTECTED = "Idempotency-Protected";
    private static final String SHARED = "#/components/parameters/";

    static {
        // This is done only once, because springdoc keeps one list of ignored types for a whole class loader.
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(ServiceClient.class, ServiceClient.KeySource.class);
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod method) {
        if (Stream.of(method.getMethodParameters()).anyMatch(one -> one.hasParameterAnnotation(Idempotent.class))) {
            operation.addExtension(MARK, true);
        }
        return operation;
    }

    @Override
    public void customise(OpenAPI api) {
        if (api.getPaths() == null) {
            return;
        }
        for (PathItem path : api.getPaths().values()) {
            for (Operation operation : path.readOperations()) {
                if (operation.getExtensions() != null
                        && operation.getExtensions().containsKey(MARK)) {
                    operation.getExtensions().remove(MARK);
                    addHeaders(operation, path, api);
                }
            }
        }
    }

    private static void addHeaders(Operation operation, PathItem path, OpenAPI api) {
        if (Stream.concat(Stream.ofNullable(operation.getParameters()), Stream.ofNullable(path.getParameters()))
                .flatMap(List::stream)
                .map(parameter -> resolved(parameter, api))
                .noneMatch(one -> "header".equals(one.getIn()) && RequestKey.HEADER.equalsIgnoreCase(one.getName()))) {
            operation.addParametersItem(new HeaderParameter()
                    .name(RequestKey.HEADER)
                    .required(false)
                    .description("A request that is repeated with the same key runs only once. Send a random UUID."
                            + " A key expires after the service's retention, by default 24 hours."
                            + " The status 409 is a refusal, and does not mean that the request is still running.")
                    .schema(new StringSchema().minLength(1).maxLength(RequestKey.MAX_LENGTH)));
        }
        if (operation.getResponses() != null) {
            operation.getResponses().values().stream()
                    .filter(response -> response.get$ref() == null && !hasProtection(response))
                    .forEach(response -> response.addHeaderObject(PROTECTED, protection()));
        }
    }

    private static Parameter resolved(Parameter parameter, OpenAPI api) {
        String reference = parameter.get$ref();
        if (reference == null
                || !reference.startsWith(SHARED)
                || api.getComponents() == null
                || api.getComponents().getParameters() == null) {
            return parameter;
        }
        return api.getComponents().getParameters().getOrDefault(reference.substring(SHARED.length()), parameter);
    }

    private static boolean hasProtection(ApiResponse response) {
        return response.getHeaders() != null
                && response.getHeaders().keySet().stream().anyMatch(PROTECTED::equalsIgnoreCase);
    }

    private static Header protection() {
        return new Header()
                .description("Sent if the request has a key. Only true promises that a repetition runs nothing twice.")
                .schema(new StringSchema()._enum(List.of("true", "unknown", "false")));
    }
}
