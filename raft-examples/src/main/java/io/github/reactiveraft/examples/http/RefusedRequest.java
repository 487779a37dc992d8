package io.github.reactiveraft.examples.http;

/** Refuses a request before it reaches the cluster. */
public final class RefusedRequest extends RuntimeException {

    private final CompleteHttpReply answer;

    public RefusedRequest(CompleteHttpReply answer) {
        // No stack trace: the message is enough, and many bad requests must stay cheap.
        super("refused with " + answer.status(), null, false, false);
        this.answer = answer;
    }

    public CompleteHttpReply answer() {
        return answer;
    }
}
