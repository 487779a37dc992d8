package io.github.reactiveraft.cli.ui;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.connection.Upgrade;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.page.PageFile;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import reactor.core.publisher.Mono;
import reactor.netty.ChannelBindException;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

@Command(
        name = "ui",
        description = "Serves a status page of the cluster on this machine, until it is stopped. The page only reads.")
public final class UiCommand extends ConnectedCommand {

    /** However many pages are open, the cluster is asked no more often. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final Duration HOSTS_CHECK_INTERVAL = Duration.ofSeconds(15);

    /** Another site could point its own name at this machine. Any port is fine, because a tunnel may change that. */
    private static final Pattern OWN_NAME = Pattern.compile("(?i)(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d+)?");

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "The port on 127.0.0.1 (default: any free one).")
    private int port;

    private record Shown(String cluster, long time, ClusterReport report, List<String> upgrade) {}

    private final AtomicReference<@Nullable Hosts> present = new AtomicReference<>();
    private @Nullable DisposableServer server;

    /** A mistake in the options ends the command before there is a page, but a cluster that is down does not. */
    @Override
    protected int run() {
        try {
            while (true) {
                try {
                    return withAllGroups(hosts -> {
                        present.set(hosts);
                        serve();
                        return hosts.hasCatalog() ? showForGood(hosts) : whenHosts(this::showForGood);
                    });
                } catch (RaftException.Unavailable silent) {
                    present.set(null);
                    serve();
                }
            }
        } finally {
            Optional.ofNullable(server).ifPresent(DisposableServer::dispose);
        }
    }

    private int showForGood(Hosts hosts) {
        present.set(hosts);
        return await(serve().onDispose().thenReturn(ExitCodes.DONE));
    }

    private DisposableServer serve() {
        if (server == null) {
            Map<String, PageFile> files = PageFile.of(UiCommand.class, "status.html");
            Mono<PageFile> report = reports();
            try {
                server = HttpServer.create()
                        .host("127.0.0.1")
                        .port(port)
                        .handle((request, response) -> answer(request, response, files, report))
                        .bindNow();
            } catch (ChannelBindException taken) {
                throw new IllegalArgumentException("Cannot listen on port " + port + ": choose another --port", taken);
            }
            String url = "http://127.0.0.1:" + server.port() + "/";
            print(Map.of("url", url), "The status page is at " + url);
        }
        return server;
    }

    /** Single nodes may become hosts while the page is open. */
    private int whenHosts(Function<Hosts, Integer> work) {
        Optional<Integer> exitCode = Optional.empty();
        while (exitCode.isEmpty()) {
            Mono.delay(HOSTS_CHECK_INTERVAL, SharedSchedulers.timers()).block();
            exitCode = onHosts(work, failure -> true);
        }
        return exitCode.get();
    }

    private Mono<PageFile> reports() {
        return Mono.fromSupplier(present::get)
                .switchIfEmpty(Mono.error(() -> new RaftException.Unavailable("The cluster has not answered yet.")))
                .flatMap(hosts -> unlessSilent(hosts.refreshed()))
                .flatMap(Hosts::report)
                .onErrorResume(
                        RaftException.Unavailable.class,
                        silent -> askSeeds(silent).switchIfEmpty(Mono.error(silent)))
                .<Object>map(report -> new Shown(
                        clusterName(),
                        System.currentTimeMillis(),
                        report,
                        report.members().isEmpty()
                                ? List.of()
                                : Upgrade.atAGlance(report).sentences()))
                .onErrorResume(
                        RaftException.class,
                        failure -> Mono.just(Map.of("message", String.valueOf(failure.getMessage()))))
                .map(json -> PageFile.of("application/json", Json.line(json)))
                .cache(PAUSE, SharedSchedulers.timers());
    }

    private static Mono<Void> answer(
            HttpServerRequest request,
            HttpServerResponse response,
            Map<String, PageFile> files,
            Mono<PageFile> report) {
        if (!OWN_NAME.matcher(request.requestHeaders().get("host", "")).matches()) {
            return send(response.status(403), PageFile.of("text/plain", "Open this page as 127.0.0.1 or localhost."));
        } else if (!HttpMethod.GET.equals(request.method())) {
            return send(
                    response.status(405).header("allow", "GET"), PageFile.of("text/plain", "This page only reads."));
        } else if (request.fullPath().equals("/report")) {
            return report.flatMap(json -> send(response, json));
        }
        PageFile file = files.get(request.fullPath());
        return file == null ? response.sendNotFound() : send(response, file);
    }

    private static Mono<Void> send(HttpServerResponse response, PageFile file) {
        file.headers().forEach(response::header);
        return response.sendString(Mono.just(file.content()), StandardCharsets.UTF_8)
                .then();
    }
}
