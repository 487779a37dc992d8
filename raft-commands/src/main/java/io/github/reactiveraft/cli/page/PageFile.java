package io.github.reactiveraft.cli.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A file of a page, with the headers to send it with. Those let the page load nothing from another site. */
public record PageFile(Map<String, String> headers, String content) {

    private static final String POLICY =
            "default-src 'none'; connect-src 'self'; img-src data:; script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; base-uri 'none'; form-action 'none'";

    /** A page beside a class, and the shared files, by their paths. */
    public static Map<String, PageFile> of(Class<?> owner, String page) {
        return Map.of(
                "/",
                load(owner, page, "text/html"),
                "/page.css",
                load(PageFile.class, "page.css", "text/css"),
                "/page.js",
                load(PageFile.class, "page.js", "text/javascript"));
    }

    public static PageFile of(String type, String content) {
        return new PageFile(
                Map.of(
                        "content-type",
                        type + "; charset=utf-8",
                        "cache-control",
                        "no-cache",
                        "content-security-policy",
                        POLICY,
                        "x-content-type-options",
                        "nosniff"),
                content);
    }

    private static PageFile load(Class<?> owner, String name, String type) {
        try (InputStream resource = owner.getResourceAsStream(name)) {
            if (resource == null) {
                throw new IllegalStateException(name + " is missing beside its class: rebuild the jar");
            }
            return of(type, new String(resource.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
