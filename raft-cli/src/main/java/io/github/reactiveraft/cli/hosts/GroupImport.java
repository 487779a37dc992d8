package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.cli.connection.Hosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;

/**
 * Creates a group from what was unpacked for it. If a host has no memory for it, nothing of it is left.
 *
 * @param backup what the operator has named
 * @param await blocks until a call has ended, which only a command may do
 */
record GroupImport(Hosts hosts, ImportDirectory imports, Path backup, Consumer<Mono<Void>> await) {

    void create(GroupSpec spec) throws IOException {
        try {
            await.accept(hosts.admin().createGroup(spec.withImportFrom(imports.host())));
        } catch (RaftException.Rejected refusal) {
            if (!FailureReason.IMPORT_REFUSED.isReasonOf(refusal)) {
                throw refusal;
            }
            for (String group : spec.groupNames()) {
                imports.discard(group);
            }
            throw FailureReason.IMPORT_REFUSED.attachTo(new RaftException.Rejected(
                    refusal.getMessage() + ". To read the rows of a service without a restore, run"
                            + " 'raft table export TABLE --backup " + backup + "'",
                    null));
        }
    }

    /** Warns of too few replicas: unless it is a copy, a group serves without the hosts that lack room for it. */
    Mono<String> warning(GroupSpec spec) {
        return hosts.admin()
                .placement()
                .flatMapIterable(now -> now.groups().values())
                .filter(group ->
                        group.spec().name().equals(spec.name()) && group.hosts().size() < spec.replicas())
                .flatMap(group -> Mono.justOrEmpty(group.problem()))
                .map(problem -> "Warning: " + spec.name() + " has fewer replicas than it should. " + problem)
                .next()
                .onErrorComplete(RaftException.class);
    }

    /** Waits for a group that an interrupted command has created, which a host may still refuse. */
    void resume(GroupSpec spec) throws IOException {
        List<GroupStatus> shards = hosts.groups(spec.name());
        if (shards.stream().allMatch(imports::isImporting)) {
            try {
                create(shards.get(0).spec());
            } catch (RaftException.Rejected refusal) {
                // Any other rejection may mean that the group has begun to serve meanwhile, which the next call finds.
                if (FailureReason.IMPORT_REFUSED.isReasonOf(refusal)) {
                    throw refusal;
                }
            }
        }
        await.accept(hosts.admin().createGroup(spec));
    }
}
