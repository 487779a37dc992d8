package io.github.reactiveraft.examples.counter.http;

import io.github.reactiveraft.examples.http.CompleteHttpReply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** A live page: one file, which loads nothing from other servers. */
final class CounterPage {

    /** Lets the browser load and contact nothing else, even if someone injects content into the page. */
    private static final String POLICY = "default-src 'none'; connect-src 'self'; img-src data:; "
            + "script-src 'unsafe-inline'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

    private CounterPage() {}

    /** Reads the page from the class path; blocks, so call it before serving. */
    static CompleteHttpReply load(String name) {
        try (InputStream resource = CounterPage.class.getResourceAsStream(name)) {
            if (resource == null) {
                throw new IllegalStateException(name + " is missing beside its class: rebuild the jar");
            }
            Map<String, String> headers = Map.of(
                    "content-type", "text/html; charset=utf-8",
                    "cache-control", "no-cache",
                    "content-security-policy", POLICY);
            return new CompleteHttpReply(200, headers, resource.readAllBytes());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
