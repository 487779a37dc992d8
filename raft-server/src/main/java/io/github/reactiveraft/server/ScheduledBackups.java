package io.github.reactiveraft.server;

import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.cli.backup.GroupsBackup;
import io.github.reactiveraft.cli.option.DurationConverter;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.internal.file.BackupFiles;
import io.github.reactiveraft.core.backup.internal.file.BackupSchedule;
import io.github.reactiveraft.examples.members.StartFailure;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import picocli.CommandLine.Option;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Saves the state of a node, or all groups of a host, at intervals, as its options say. */
final class ScheduledBackups {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final Duration READY_POLL = Duration.ofMillis(200);

    @Option(
            names = "--backups",
            required = true,
            paramLabel = "DIR",
            description = "Save backups into this directory, best on another disk than --directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--backup-every",
            paramLabel = "DURATION",
            defaultValue = "1h",
            converter = DurationConverter.class,
            description = "The pause between backups (default: ${DEFAULT-VALUE}).")
    private Duration interval = Duration.ZERO;

    @Option(
            names = "--backup-keep",
            paramLabel = "COUNT",
            defaultValue = "24",
            description =
                    "Keep so many backups of this cluster, and delete older ones. Backups with another cluster id stay"
                            + " (default: ${DEFAULT-VALUE}).")
    private int keepCount;

    /** Checks the options and makes the directory, so that a mistake shows at the start. */
    void prepare() {
        if (interval.toSeconds() < 1 || interval.compareTo(Duration.ofDays(365)) > 0) {
            throw new StartFailure("--backup-every takes 1s to 365d, but is " + interval, null);
        }
        if (keepCount < 1) {
            throw new StartFailure("--backup-keep takes 1 or more, but is " + keepCount, null);
        }
        try {
            Files.delete(Files.createTempFile(Files.createDirectories(directory), "writable", null));
        } catch (IOException refused) {
            throw new StartFailure(
                    "--backups needs a directory that this user may write: " + BackupFiles.reason(refused), refused);
        }
    }

    Disposable start(RaftHost host, MeterRegistry registry, Tags tags, Scheduler timers, LongSupplier wallMillis) {
        Counter saved = registry.counter("raft.backups", tags.and("outcome", "saved"));
        Counter failed = registry.counter("raft.backups", tags.and("outcome", "failed"));
        BackupSchedule schedule = new BackupSchedule(directory, interval, keepCount, wallMillis, true);
        Disposable report = host.monitor(() -> schedule.problem()
                .map(text -> text + ". Once the cause is gone, a restart of this member ends this sooner: do that only"
                        + " while 'raft status' lists no other problem"));
        Flux<Path> backups = backups(host, schedule, timers, failure -> {
            failed.increment();
            LOG.atLevel(schedule.problem().isEmpty() ? Level.WARN : Level.DEBUG)
                    .log("No backup this time, will keep trying: {}", failure.getMessage());
        });
        // An attempt before the other members are up would fail, and cost a whole interval.
        return Flux.interval(READY_POLL, timers)
                .any(tick -> host.health().isReady() && hasGroupWithLeader(host))
                .thenMany(backups)
                .subscribe(
                        backup -> {
                            saved.increment();
                            LOG.info("Saved the backup {}", backup);
                        },
                        failure -> {
                            failed.increment();
                            report.dispose();
                            host.monitor(() ->
                                    Optional.of("saves no backups until it is restarted: " + failure.getMessage()));
                            LOG.error("No more backups until the node is restarted: {}", failure.getMessage());
                        });
    }

    /** The backup of a node is one file, because that is what its restore takes. */
    private static Flux<Path> backups(
            RaftHost host, BackupSchedule schedule, Scheduler timers, Consumer<Throwable> onFailure) {
        return host.singleNode()
                .map(node -> schedule.run(
                                node.admin().takeBackup(),
                                node.clusterIds(),
                                pause -> Mono.delay(pause, timers),
                                onFailure)
                        .map(Backup::file))
                .orElseGet(() -> GroupsBackup.schedule(
                        host, List.of(), schedule, warning -> LOG.warn("{}", warning), onFailure));
    }

    private static boolean hasGroupWithLeader(RaftHost host) {
        return host.placement().groups().values().stream()
                .anyMatch(group -> group.leader().leader().isPresent());
    }
}
