package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.test.chaos.verdict.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Judges a run in which each command extends a hash chain, and each result, refusal, read and event carries a link. The
 * replicas report what they apply, so each thing that a caller sees is compared with what was committed at that moment,
 * in constant time. Together, these checks are strict serializability for each chain. They throw their findings.
 */
final class Ledger {
    private final List<List<Link>> chains = new ArrayList<>();
    private final Map<Long, Link> committed = new HashMap<>();
    private final Map<Long, String> notDone = new HashMap<>();
    private final Set<Long> sent = new HashSet<>();
    private long lastId;
    private int judgedCount;

    Ledger(int chainCount) {
        IntStream.range(0, chainCount).forEach(chain -> chains.add(new ArrayList<>(List.of(Link.start(chain)))));
    }

    int chainCount() {
        return chains.size();
    }

    int judgedCount() {
        return judgedCount;
    }

    /** The id for a new command. */
    long newId() {
        allow(++lastId);
        return lastId;
    }

    /** A command with this id may be executed from now on. */
    void allow(long id) {
        sent.add(id);
    }

    /** How many links any replica has applied. */
    long length(int chain) {
        return chains.get(chain).size() - 1L;
    }

    /** A replica has applied a link. Returns whether it is the first to do so. */
    boolean onApplied(Link link) {
        List<Link> chain = chains.get(link.chain());
        if (link.number() < chain.size()) {
            requireCommitted("A replica applies", link);
            return false;
        }
        Link head = chain.get(chain.size() - 1);
        Finding.requireSafety(link.equals(head.next(link.id())), () -> link + " was not made from " + head);
        Finding.requireSafety(sent.contains(link.id()), () -> "Nobody has sent the command of " + link);
        Link earlier = committed.put(link.id(), link);
        Finding.requireSafety(earlier == null, () -> "A command runs twice: " + earlier + " and " + link);
        requireTruth(link.id());
        chain.add(link);
        return true;
    }

    /** @param length of the chain when the command was first sent */
    void onResult(long id, Link link, long length) {
        Finding.requireSafety(link.id() == id, () -> "The command " + id + " is answered with " + link);
        onSeen("A result is", link, length + 1);
    }

    /** A caller has got a link, which must be committed, and must not be before the given number. */
    void onSeen(String how, Link link, long leastNumber) {
        judgedCount++;
        requireCommitted(how, link);
        Finding.requireSafety(
                link.number() >= leastNumber, () -> how + " " + link + ", but must have a number from " + leastNumber);
    }

    /** A caller was told that a command has no effect, and will not send it again. */
    void onNotDone(long id, Throwable why) {
        judgedCount++;
        notDone.put(id, why.toString());
        requireTruth(id);
    }

    private void requireTruth(long id) {
        Finding.requireSafety(
                !notDone.containsKey(id) || !committed.containsKey(id),
                () -> committed.get(id) + " is committed, but its caller has got " + notDone.get(id));
    }

    private void requireCommitted(String how, Link link) {
        List<Link> chain = chains.get(link.chain());
        Finding.requireSafety(link.number() < chain.size(), () -> how + " " + link + ", which is not committed");
        Link known = chain.get(Math.toIntExact(link.number()));
        Finding.requireSafety(known.equals(link), () -> how + " " + link + ", but " + known + " is committed");
    }
}
