package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.test.sim.SimCall.Reply;

/** Every message travels on its own: it may get lost, be overtaken, or arrive twice. */
final class PacketTransport implements SimCallTransport {

    private final NetworkRandomness chance;
    private final FaultLog faults;

    PacketTransport(NetworkRandomness chance, FaultLog faults) {
        this.chance = chance;
        this.faults = faults;
    }

    @Override
    public void send(SimCall call) {
        SimLink link = call.there();
        if (!link.isPassable() || call.server() == null || call.blocked() != null) {
            failUnreachable(call, false);
            return;
        }
        link.carry(() -> onRequestArrived(call), call.byteCount(), chance.requestDelay(link));
        if (chance.isDuplicated()) {
            boolean isLate = chance.isReplayedLate();
            long more = isLate ? chance.replayDelay() : 0;
            link.carry(() -> onCopyArrived(call, isLate), call.byteCount(), chance.requestDelay(link) + more);
        }
    }

    @Override
    public void reply(SimCall call, Reply reply) {
        SimLink link = call.back();
        if (!link.isPassable() || call.blocked() != null) {
            failUnreachable(call, true);
        } else if (chance.isLostKnowingly()) {
            faults.counts().add(Fault.LOSS);
            link.after(0, () -> call.fail("was heard by nobody"));
        } else if (chance.isReplyLost()) {
            faults.onFault(Fault.LOSS, link);
            failSilently(call);
        } else {
            link.carry(() -> onReplyArrived(call, reply), reply.byteCount(), chance.replyDelay(link));
        }
    }

    @Override
    public void cancel(SimCall call) {
        SimLink link = call.there();
        link.carry(
                () -> {
                    if (link.isPassable()) {
                        call.stopServing();
                    }
                },
                0,
                link.latency());
    }

    @Override
    public void onCalleeGone(SimCall call) {
        if (call.isLossNoticed() || call.isRefusalNoticed()) {
            call.back().after(chance.resetDelay(), () -> call.fail("closed the connection"));
        }
    }

    /** Not even a cancelled request can be called back from the network. */
    private void onRequestArrived(SimCall call) {
        SimTransport server = call.server();
        if (chance.isLostKnowingly()) {
            faults.counts().add(Fault.LOSS);
            call.fail("got no request");
        } else if (chance.isRequestLost()) {
            faults.onFault(Fault.LOSS, call.there());
            failSilently(call);
        } else if (server == null || !call.there().isPassable()) {
            failUnreachable(call, true);
        } else {
            call.serve(server);
        }
    }

    private void onCopyArrived(SimCall call, boolean isLate) {
        SimTransport server = call.server();
        if (server != null && call.there().isPassable() && call.blocked() == null && call.isRepeatable()) {
            faults.onFault(isLate ? Fault.LATE_REPLAY : Fault.DUPLICATE, call.there());
            call.serveCopy(server);
        }
    }

    private void onReplyArrived(SimCall call, Reply reply) {
        if (call.isEnded() || !call.isCalleeOpen()) {
            return;
        }
        if (call.back().isPassable()) {
            call.onReplyArrived(reply);
        } else {
            failUnreachable(call, true);
        }
    }

    /** A message vanished between two that could talk to each other. */
    private void failSilently(SimCall call) {
        call.onLost();
        if (call.isLossNoticed()) {
            call.there().after(chance.lateFailure(), () -> call.fail("cannot be reached"));
        }
    }

    private void failUnreachable(SimCall call, boolean isMaybeDelivered) {
        if (call.blocked() == Firewall.Action.REJECT || (call.isRefusalNoticed() && call.server() == null)) {
            SimLink link = call.there();
            link.after(link.latency(), () -> call.fail(call.to() + " refused the connection", isMaybeDelivered));
        } else {
            failSilently(call);
        }
    }
}
