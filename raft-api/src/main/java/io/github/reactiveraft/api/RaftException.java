package io.github.reactiveraft.api;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why a command, a read or a node failed. The subclass says what the caller can do next. After a failed command, first
 * ask {@link #isDefinitelyNotDone()}: it is false only for {@link OutcomeUnknown} (perhaps executed, now or later) and
 * {@link ResultLost} (executed).
 */
public abstract sealed class RaftException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private RaftException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Whether it is certain that the command was not executed and never will be. For a call of several steps, such as a
     * change of the members, the hosts or the groups, it is false whatever the type if a step may have had its effect,
     * or the change may go on without its caller. Such a failure has a suppressed {@link OutcomeUnknown}.
     */
    public boolean isDefinitelyNotDone() {
        return Arrays.stream(getSuppressed()).noneMatch(OutcomeUnknown.class::isInstance);
    }

    /** This node is not the leader: retry on another one. */
    public static final class NotLeader extends RaftException {
        private static final long serialVersionUID = 1L;

        private final @Nullable NodeId leader;

        public NotLeader(NodeId node, @Nullable NodeId leader) {
            super(
                    leader == null
                            ? node + " does not lead and knows no leader: try another member, or again later"
                            : node + " does not lead: use " + leader,
                    null);
            this.leader = leader;
        }

        /** The node to ask instead, if known. */
        public Optional<NodeId> leader() {
            return Optional.ofNullable(leader);
        }
    }

    /** No leader can be reached, perhaps because of an election: retry later. */
    public static final class Unavailable extends RaftException {
        private static final long serialVersionUID = 1L;

        public Unavailable(String message) {
            super(message, null);
        }
    }

    /**
     * Too many requests are waiting, or they have waited too long, and this one was not added to them: retry later, and
     * send less at a time.
     */
    public static final class Overloaded extends RaftException {
        private static final long serialVersionUID = 1L;

        public Overloaded(String message) {
            super(message, null);
        }
    }

    /**
     * The changes that the watch needs next are no longer available on this replica: read the state, and watch from
     * there. A replica keeps a limited amount of changes, and has none from before the snapshot that it started with or
     * received.
     *
     * <p>To continue without a gap, where {@code last} is the last index that was seen completely:
     *
     * <pre>{@code
     * ReadToken token = ReadToken.at(last);            // the state must not be older than that
     * node.read(query, ReadMode.local(token))          // sets the token to the index of the state
     *     .doOnNext(answer -> ...)
     *     .flatMapMany(answer -> node.watch(token.index() + 1));
     * }</pre>
     *
     * <p>Use the same node for both. If changes come so fast that the watch is refused again, repeat this.
     */
    public static final class Compacted extends RaftException {
        private static final long serialVersionUID = 1L;

        private final long availableFrom;

        public Compacted(String message, long availableFrom) {
            super(message, null);
            this.availableFrom = availableFrom;
        }

        /** The lowest index from which this replica could serve a watch when this exception was created. */
        public long availableFrom() {
            return availableFrom;
        }
    }

    /** The command or query is too large, or cannot be encoded, decoded or answered: do not retry it unchanged. */
    public static sealed class Rejected extends RaftException {
        private static final long serialVersionUID = 1L;

        public Rejected(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * The position of the watch is not in this cluster's log: discard it, read the state and watch from there. It
     * belongs to another cluster, or to an earlier one of the same name.
     */
    public static final class ForeignPosition extends Rejected {
        private static final long serialVersionUID = 1L;

        public ForeignPosition(String message) {
            super(message, null);
        }
    }

    /**
     * Authentication failed on either side, or the caller lacks a permission: correct the certificates, token or
     * permissions. The call is not retried.
     */
    public static final class Denied extends Rejected {
        private static final long serialVersionUID = 1L;

        /** Why access was denied. The names of the constants are part of the wire protocol, and never change. */
        public enum Reason {
            /** The connection is in plaintext, but the member accepts only TLS. */
            TLS_REQUIRED,
            /** The TLS handshake failed: the two sides could not agree on its parameters, or the caller aborted it. */
            HANDSHAKE_FAILED,
            /** The caller has presented neither a certificate nor a token. */
            NO_CREDENTIALS,
            /** No trusted CA has signed the certificate for this use. */
            UNTRUSTED_CERTIFICATE,
            /** The certificate is not valid any more, or not yet. */
            EXPIRED_CERTIFICATE,
            /** The certificate is valid, but belongs to another node, to another cluster, or to a client. */
            WRONG_IDENTITY,
            /** The member does not accept the token. */
            INVALID_TOKEN,
            /** The caller is authenticated, but lacks the permission for this call. */
            FORBIDDEN
        }

        private final Reason reason;

        public Denied(Reason reason, String message) {
            super(message, null);
            this.reason = reason;
        }

        /** Why access was denied. */
        public Reason reason() {
            return reason;
        }
    }

    /**
     * The command needs a {@link StateMachine#commandVersion command version} that the cluster has not switched to yet.
     * Send it again when all members are upgraded, or do without it. The message names the members that are not
     * upgraded.
     */
    public static final class NewerVersion extends Rejected {
        private static final long serialVersionUID = 1L;

        public NewerVersion(String message) {
            super(message, null);
        }
    }

    /**
     * The command was sent, but its outcome is not known: it may have been executed, or be executed later. Submit it
     * again only if executing it twice is harmless, or check the state first.
     */
    public static final class OutcomeUnknown extends RaftException {
        private static final long serialVersionUID = 1L;

        public OutcomeUnknown(String message, @Nullable Throwable cause) {
            super(message, cause);
        }

        @Override
        public boolean isDefinitelyNotDone() {
            return false;
        }
    }

    /**
     * The command was executed, but its result is lost: do not submit it again. The result was {@code null}, too large
     * to be sent, or could not be encoded or decoded.
     */
    public static final class ResultLost extends RaftException {
        private static final long serialVersionUID = 1L;

        public ResultLost(String message, @Nullable Throwable cause) {
            super(message, cause);
        }

        @Override
        public boolean isDefinitelyNotDone() {
            return false;
        }
    }

    /**
     * The session of this command has ended, because it was idle for longer than {@link SessionPolicy#timeout} or there
     * were too many sessions: open another one. Nodes and clients of this library do so themselves. This attempt did
     * not execute the command; an application that numbers its commands itself must check whether an earlier attempt
     * did.
     */
    public static final class SessionExpired extends RaftException {
        private static final long serialVersionUID = 1L;

        public SessionExpired(String message) {
            super(message, null);
        }
    }

    /** This node or client was closed: use another one. */
    public static final class Closed extends RaftException {
        private static final long serialVersionUID = 1L;

        public Closed(NodeId node) {
            this(node + " is closed: use another member");
        }

        public Closed(String message) {
            super(message, null);
        }
    }

    /** The node had to stop, or could not start. The message says why, and what an operator can do. */
    public static final class Fatal extends RaftException {
        private static final long serialVersionUID = 1L;

        public Fatal(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
