package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * A request to a node: for its caller, until that has heard what became of it or lost interest, and for the process
 * that the request came to, until that has answered.
 */
abstract class SimCall {

    final SimNetwork network;

    private final NodeId from;
    private final NodeId to;
    private final SimCallTransport route;
    private @Nullable SimTransport callee;
    private @Nullable Disposable handling;
    private boolean isEnded;
    private boolean isLost;

    /**
     * An answer.
     *
     * @param byteCount how large it is
     * @param arrival what the caller makes of it
     */
    record Reply(int byteCount, Runnable arrival) {}

    SimCall(SimNetwork network, NodeId from, NodeId to, SimCallTransport route) {
        this.network = network;
        this.from = from;
        this.to = to;
        this.route = route;
    }

    /** How large the request is. */
    abstract int byteCount();

    /** Whether the request may overtake data. */
    boolean isControl() {
        return false;
    }

    /** Whether the reply may overtake data. */
    boolean isControl(Reply reply) {
        return false;
    }

    /** Hands the request, or a copy of it, to a process that it came to. Always has an answer. */
    abstract Mono<Reply> ask(SimTransport server);

    /** Whether a copy of the request may come to the node as things are. */
    abstract boolean isRepeatable();

    /** Whether the caller finds out that a message got lost, or that the link is cut. */
    abstract boolean isLossNoticed();

    /** Whether the caller is told that the node is down. */
    abstract boolean isRefusalNoticed();

    /** The caller learns that there will be no answer. */
    abstract void onFailed(String what, boolean isMaybeDelivered);

    /** The caller waits no more. */
    void onEnded() {}

    void start() {
        route.send(this);
    }

    /** Nobody waits for the answer any more. */
    final void cancel() {
        isEnded = true;
        onEnded();
        route.cancel(this);
    }

    final NodeId from() {
        return from;
    }

    final NodeId to() {
        return to;
    }

    /** The listening transport of the node where the caller believes it to be, or null if nobody listens there. */
    @Nullable
    SimTransport server() {
        return network.server(to);
    }

    final SimLink there() {
        return network.link(from, to);
    }

    final SimLink back() {
        return network.link(to, from);
    }

    /** What the firewall does with this call at present; null if it lets it pass. */
    final Firewall.@Nullable Action blocked() {
        return network.firewall().actionFor(from, to);
    }

    final boolean isEnded() {
        return isEnded;
    }

    /** The request or its answer will never arrive, which the caller may not know yet. */
    final void onLost() {
        isLost = true;
    }

    final boolean isLost() {
        return isLost;
    }

    /** The request came to a process, which answers this call. */
    final void serve(SimTransport server) {
        callee = server;
        server.onServed(this);
        handling = ask(server)
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("no value")))
                .subscribe(
                        reply -> route.reply(this, reply),
                        cause -> network.simulation()
                                .fail(new IllegalStateException(to + " must answer with a value to " + this, cause)));
    }

    /** A copy of the request came to a process; nobody gets the answer. */
    final void serveCopy(SimTransport server) {
        ask(server).subscribe(reply -> {}, cause -> {});
    }

    /** Whoever still works on the answer is told that nobody waits for it; a killed process hears nothing. */
    void stopServing() {
        if (handling != null && callee != null && callee.isAlive()) {
            handling.dispose();
        }
        forget();
    }

    /** The process that was to answer is gone. */
    final void onCalleeGone() {
        stopServing();
        route.onCalleeGone(this);
    }

    /** Whether the answer, should it have arrived, comes from a process that still runs. */
    final boolean isCalleeOpen() {
        return callee != null && callee.isOpen();
    }

    final void onReplyArrived(Reply reply) {
        if (!isEnded) {
            end();
            reply.arrival().run();
        }
    }

    /** There will be no answer, and the node may have got the request. */
    final void fail(String what) {
        fail(to + " " + what, true);
    }

    final void fail(String what, boolean isMaybeDelivered) {
        if (!isEnded) {
            end();
            onFailed(what, isMaybeDelivered);
        }
    }

    private void end() {
        isEnded = true;
        onEnded();
        forget();
    }

    /** The callee's end is of no concern to anybody any more. */
    private void forget() {
        if (callee != null) {
            callee.onForgotten(this);
        }
    }
}
