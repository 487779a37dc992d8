package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.LockClient;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import java.util.concurrent.CompletableFuture;

/** The lock of raft-recipes, with all defaults. */
final class OursWithRecipes implements MeasuredSystem<RunningMember, LockClient> {

    private final Ours ours = new Ours();

    @Override
    public RunningMember serve(MemberSpec member) {
        return ours.serve(member, new RecipeMachine());
    }

    @Override
    public LockClient connect(ClientSpec client) {
        Recipes recipes = Recipes.over(ours.connect(client, new RecipeMachine()));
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
}
