package io.github.reactiveraft.core;

import io.github.reactiveraft.api.NodeId;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The schedulers of a state machine that blocks. They are never interrupted, so they end only when their work is done.
 *
 * @param state one thread for the methods of the state machine
 * @param queries one thread for its views, and the streams of its snapshots
 * @param files one thread for the files of its checkpoints
 * @param end releases them after their last task
 */
record MachineSchedulers(Scheduler state, Scheduler queries, Scheduler files, Mono<Void> end) {

    static MachineSchedulers of(NodeId self) {
        OwnThread state = OwnThread.blocking("raft-state-" + self);
        OwnThread queries = OwnThread.blocking("raft-query-" + self);
        OwnThread files = OwnThread.blocking("raft-files-" + self);
        return new MachineSchedulers(
                state.scheduler(),
                queries.scheduler(),
                files.scheduler(),
                state.end().then(queries.end()).then(files.end()));
    }

    /** Takes a worker of each, because a scheduler itself may run its tasks side by side. */
    static MachineSchedulers lent(Scheduler state, Scheduler queries) {
        Scheduler.Worker stateWorker = state.createWorker();
        Scheduler.Worker queryWorker = queries.createWorker();
        Scheduler.Worker fileWorker = queries.createWorker();
        return new MachineSchedulers(
                Schedulers.fromExecutor(stateWorker::schedule),
                Schedulers.fromExecutor(queryWorker::schedule),
                Schedulers.fromExecutor(fileWorker::schedule),
                Mono.fromRunnable(() -> {
                    stateWorker.dispose();
                    queryWorker.dispose();
                    fileWorker.dispose();
                }));
    }
}
