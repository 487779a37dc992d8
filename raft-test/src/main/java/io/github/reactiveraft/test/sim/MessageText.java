package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.FetchSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftRequest.TimeoutNow;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.api.model.RaftResponse.Standing;
import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Formats messages as readable text for traces and scripts. A log entry is shown as {@code term/index}, followed by its
 * content.
 */
public final class MessageText {

    private static final int SHOWN_ENTRY_COUNT = 5;
    private static final int SHOWN_BYTE_COUNT = 40;

    private MessageText() {}

    /**
     * Formats the sender, the receiver and the message as one line.
     *
     * @param message a request or response of a member; any other object is shown with its {@code toString()}
     */
    public static String of(NodeId from, NodeId to, Object message) {
        return from + " -> " + to + " " + of(message);
    }

    private static String of(Object message) {
        if (message instanceof RaftRequest request) {
            return of(request);
        }
        return message instanceof RaftResponse response ? of(response) : message.toString();
    }

    private static String of(RaftRequest request) {
        if (request instanceof PreVote ask) {
            return "PreVote term " + ask.term() + " last " + ask.lastEntry();
        }
        if (request instanceof RequestVote ask) {
            return "RequestVote term " + ask.term() + " last " + ask.lastEntry()
                    + (ask.isHandover() ? " after a handover" : "");
        }
        if (request instanceof TimeoutNow ask) {
            return "TimeoutNow term " + ask.term() + " last " + ask.lastEntry();
        }
        if (request instanceof AppendEntries append) {
            return "AppendEntries term " + append.term() + " after " + append.previous() + of(append.entries())
                    + " commit " + append.commitIndex();
        }
        if (request instanceof InstallSnapshot install) {
            return "InstallSnapshot term " + install.term() + " up to "
                    + install.snapshot().lastIncluded() + " of " + install.byteCount() + " bytes";
        }
        if (request instanceof FetchSnapshot fetch) {
            return "FetchSnapshot up to " + fetch.lastIncluded() + " from byte " + fetch.offset();
        }
        if (request instanceof Forward forward) {
            return "Forward " + forward.kind() + (forward.ticket() == null ? "" : " " + forward.ticket())
                    + of(forward.payload());
        }
        return request.toString();
    }

    private static String of(RaftResponse response) {
        if (response instanceof PreVoteReply vote) {
            return "PreVoteReply term " + vote.term() + (vote.isGranted() ? " granted" : " refused");
        }
        if (response instanceof VoteReply vote) {
            return "VoteReply term " + vote.term() + (vote.isGranted() ? " granted" : " refused");
        }
        if (response instanceof Standing answer) {
            return "Standing term " + answer.term() + (answer.isStanding() ? " yes" : " no");
        }
        if (response instanceof Appended appended) {
            return "Appended term " + appended.term() + " match " + appended.matchIndex();
        }
        if (response instanceof AppendRejected rejected) {
            return "AppendRejected term " + rejected.term() + " last " + rejected.lastIndex() + " conflict "
                    + rejected.conflictTerm() + "/" + rejected.conflictIndex();
        }
        if (response instanceof SnapshotWanted wanted) {
            return "SnapshotWanted term " + wanted.term();
        }
        if (response instanceof SnapshotPiece chunk) {
            return "SnapshotPiece up to " + chunk.lastIncluded() + " from byte " + chunk.offset() + ": "
                    + chunk.bytes();
        }
        if (response instanceof Forwarded forwarded) {
            return "Forwarded " + forwarded.outcome() + of(forwarded.payload())
                    + (forwarded.message().isEmpty() ? "" : " " + forwarded.message())
                    + (forwarded.leader() == null ? "" : " leader " + forwarded.leader());
        }
        return response.toString();
    }

    private static String of(EntryBatch entries) {
        if (entries.isEmpty()) {
            return "";
        }
        if (entries.count() > SHOWN_ENTRY_COUNT) {
            return " [" + entries.count() + " entries to " + entries.lastId() + "]";
        }
        return LongStream.rangeClosed(entries.firstIndex(), entries.lastIndex())
                .mapToObj(index -> entry(entries, index))
                .collect(Collectors.joining(", ", " [", "]"));
    }

    private static String entry(EntryBatch entries, long index) {
        if (entries.type(index) == EntryType.MEMBERSHIP) {
            return entries.term(index) + "/" + index + " members " + entries.membership(index);
        }
        String type = entries.type(index).name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return entries.term(index) + "/" + index + " " + type + of(Bytes.copyOf(entries.payload(index)));
    }

    /** Short ASCII text as it is; of anything else the length. */
    private static String of(Bytes payload) {
        if (payload.length() == 0) {
            return "";
        }
        String text = StandardCharsets.ISO_8859_1.decode(payload.buffer()).toString();
        boolean isReadable = text.length() <= SHOWN_BYTE_COUNT && text.chars().allMatch(c -> c >= ' ' && c <= '~');
        return isReadable ? " \"" + text + '"' : " " + payload;
    }
}
