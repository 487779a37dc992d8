package io.github.reactiveraft.examples.counter.http;

import io.github.reactiveraft.cli.page.PageFile;
import io.github.reactiveraft.examples.http.CommonRequestHandling;
import io.github.reactiveraft.examples.http.CompleteHttpReply;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRoutes;

/** A live page, with the style sheet and the script that all pages share. It loads nothing from other servers. */
final class CounterPage {

    private final Map<String, PageFile> filesByPath;

    CounterPage(String name) {
        filesByPath = PageFile.of(CounterPage.class, name);
    }

    void addTo(HttpServerRoutes routes, CommonRequestHandling requests) {
        filesByPath.forEach((path, file) -> requests.getAndHead(
                routes,
                path,
                () -> Mono.just(new CompleteHttpReply(
                        200, file.headers(), file.content().getBytes(StandardCharsets.UTF_8)))));
    }
}
