package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.sim.SimMachines;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import reactor.core.publisher.Mono;

/** The members of a dense seed, which are nodes or hosts. An application reaches both as it reaches hosts. */
interface Deployment {
    SimMachines cluster();

    /** The client in a member's process; empty while that is down or starting. */
    Optional<? extends HostClient> local(int member);

    HostClient remote(String name, ClientBounds bounds);

    /** The replicas that a member runs now. */
    List<RaftNode<?, ?, ?>> replicas(int member);

    /** Stops a member's node or host in an orderly way, which leaves its process. */
    Mono<Void> close(int member);

    /** Creates the groups on members that have been started. */
    Mono<Void> prepare();

    /** Puts an entry into the log that is no command. */
    Mono<?> changeMembers(RandomGenerator random);
}
