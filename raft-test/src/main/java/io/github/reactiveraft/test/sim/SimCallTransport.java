package io.github.reactiveraft.test.sim;

/** How the messages of calls get from a process to a node and back. */
interface SimCallTransport {

    /** Brings a call's request to the node. */
    void send(SimCall call);

    /** Brings the answer of the process that the request came to back to the call. */
    void reply(SimCall call, SimCall.Reply reply);

    /** Brings word to the node that nobody waits for the answer any more, if that gets through. */
    void cancel(SimCall call);

    /** The process that the request came to is gone and did not answer. */
    void onCalleeGone(SimCall call);
}
