package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** What a dense seed runs: the state machines, the applications that call them, and the checks of what those see. */
interface Workload {
    /** The name of the groups, and of their kind. */
    String NAME = "dense";

    /** One unless it runs on hosts. */
    int groupCount();

    default GroupSpec groups() {
        return GroupSpec.of(NAME, NAME).withShards(groupCount());
    }

    /** A new state machine for a group, which is null on nodes. */
    StateMachine<?, ?, ?> machine(@Nullable GroupId group);

    /** Starts the application of one process, which is a member or a remote client. */
    Application connect(HostClient client);

    /** The load has run for a while without a disturbance. Throws what is wrong with that time. */
    default void onCalmEnded() {}

    /** Describes the work that acknowledged commands have caused, and that is not done yet. */
    Optional<String> unfinished();

    /** Does what the manual asks of an operator for work that stays {@link #unfinished}. */
    default Mono<Void> repair(HostClient client) {
        return Mono.empty();
    }

    int judgedCount();

    /** One process. Its publishers fail only with findings, and with errors that no caller should ever get. */
    interface Application {
        /** Begins a random operation. */
        Mono<?> operate();

        /** Writes and reads once. It is empty unless both succeed. */
        Mono<?> probe();

        /** Its watches and workers. */
        Mono<Void> background();
    }
}
