package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.LockClient;
import io.github.reactiveraft.benchmarks.system.LockSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The lock of raft-recipes, with all defaults. */
public final class OursWithRecipes implements LockSystem {

    /** Made by the service loader. */
    public OursWithRecipes() {}

    @Override
    public String name() {
        return "recipes";
    }

    @Override
    public RunningMember serve(MemberSpec member) {
        return new Member(RaftServer.of(new RecipeMachine(), Ours.settings(member))
                .transport(Ours.transport(member))
                .directory(member.directory())
                .start()
                .blockOptional()
                .orElseThrow());
    }

    @Override
    public LockClient connect(List<String> addresses) {
        Recipes recipes = RSocketRaftClient.of(new RecipeMachine(), Ours.CLUSTER)
                .seeds(addresses.toArray(String[]::new))
                .connect()
                .map(Recipes::over)
                .blockOptional()
                .orElseThrow();
        return name -> recipes.lock(name)
                .acquire()
                .<LockClient.Held>map(lease -> () -> release(lease))
                .toFuture();
    }

    /** A release never fails, so a lost session would go unseen. */
    private static CompletableFuture<?> release(Lease lease) {
        if (!lease.isHeld()) {
            throw new IllegalStateException("The session was lost that held " + lease);
        }
        return lease.release().toFuture();
    }

    private record Member(RaftNode<?, ?, ?> node) implements RunningMember {

        @Override
        public boolean isLeader() {
            return node.status().role() == Role.LEADER;
        }

        @Override
        public Caller embedded() {
            throw new UnsupportedOperationException("Locks are measured with remote clients only");
        }
    }
}
