package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.ResolvableType;
import org.springframework.core.codec.AbstractDataBufferDecoder;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.converter.AbstractHttpMessageConverter;
import org.springframework.util.MimeType;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads commands and queries from HTTP requests as the service reads them. Jackson's own mapping knows neither
 * {@code @Default} nor {@code @StoredAs}, and Jackson 2 takes a missing number for 0, which the service cannot notice.
 */
final class RequestBodies {

    private RequestBodies() {}

    /** Spring answers with its status even if {@link ProblemAdvice} is switched off. */
    static final class UnreadableException extends ResponseStatusException {

        private static final long serialVersionUID = 1L;

        UnreadableException(int status, String reason, @Nullable Throwable cause) {
            super(HttpStatusCode.valueOf(status), reason, cause);
        }
    }

    static boolean isRequest(Class<?> type) {
        return type.isRecord() && (Command.class.isAssignableFrom(type) || Query.class.isAssignableFrom(type));
    }

    private static <T> T parse(byte[] body, @Nullable MimeType type, Function<JsonParser, T> reader) {
        try {
            Charset declared = type == null ? null : type.getCharset();

            return Json.read(
                    Json.utf8(
                            declared == null || declared.name().startsWith("UTF")
                                    ? TextFiles.decodeExactly(body)
                                    : new String(body, declared)),
                    reader);
        } catch (IllegalArgumentException invalid) {
            throw new UnreadableException(400, String.valueOf(invalid.getMessage()), invalid);
        }
    }

    private static List<Object> oneOrArray(WebJson web, Class<?> type, JsonParser in) {
        if (!in.hasToken(JsonToken.START_ARRAY)) {
            return List.of(web.read(type, in));
        }
        List<Object> requests = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            requests.add(web.read(type, in));
        }
        return Collections.unmodifiableList(requests);
    }

    static final class ForServlets extends AbstractHttpMessageConverter<Object> {

        /** Web MVC has no limit of its own. No command can be larger. */
        private static final int MAX_BYTES = 16 << 20;

        private final WebJson web;

        private final Predicate<Class<?>> isOwn;

        ForServlets(WebJson web, Predicate<Class<?>> isOwn) {
            super(MediaType.APPLICATION_JSON);
            this.isOwn = isOwn;
            this.web = web;
        }

        @Override
        protected boolean supports(Class<?> type) {
            return isRequest(type) && isOwn.test(type);
        }

        @Override
        protected Object readInternal(Class<?> type, HttpInputMessage request) throws IOException {
            byte[] json = request.getBody().readNBytes(MAX_BYTES + 1);
            if (json.length > MAX_BYTES) {
                throw new UnreadableException(413, "A request takes at most 16 MiB", null);
            }
            return parse(json, request.getHeaders().getContentType(), in -> web.read(type, in));
        }

        @Override
        protected boolean canWrite(@Nullable MediaType mediaType) {
            return false;
        }

        @Override
        protected void writeInternal(Object value, HttpOutputMessage response) {
            throw new UnsupportedOperationException("This converter only reads");
        }
    }

    /** Spring gives it the application's limit for the size of a body. */
    static final class ForWebFlux extends AbstractDataBufferDecoder<Object> {

        private final WebJson web;

        ForWebFlux(WebJson web) {
            super(MediaType.APPLICATION_JSON);
            this.web = web;
        }

        @Override
        public boolean canDecode(ResolvableType type, @Nullable MimeType mimeType) {
            return isRequest(type.toClass()) && super.canDecode(type, mimeType);
        }

        @Override
        public Object decode(
                DataBuffer body, ResolvableType type, @Nullable MimeType mime, @Nullable Map<String, Object> hints) {
            return parse(drain(body), mime, in -> web.read(type.toClass(), in));
        }

        /** For a parameter that is a {@code Flux}. */
        @Override
        public Flux<Object> decode(
                Publisher<DataBuffer> body,
                ResolvableType type,
                @Nullable MimeType mime,
                @Nullable Map<String, Object> hints) {
            return DataBufferUtils.join(body, getMaxInMemorySize())
                    .flatMapIterable(whole -> parse(drain(whole), mime, in -> oneOrArray(web, type.toClass(), in)));
        }

        private static byte[] drain(DataBuffer buffer) {
            byte[] bytes = new byte[buffer.readableByteCount()];
            DataBufferUtils.release(buffer.read(bytes));
            return bytes;
        }
    }
}
