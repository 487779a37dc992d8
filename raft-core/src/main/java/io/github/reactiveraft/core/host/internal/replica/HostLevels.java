package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.MemberReport;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The lowest feature level that any host allows. Written on the host's loop, and read on any thread. */
public final class HostLevels {

    /** For a host whose heartbeats tell no level. */
    public static final int UNTOLD = 0;

    /** Once the catalog has this command version, no host can go back to a release without a journal. */
    private static final int JOURNAL_VERSION = 3;

    private final int own;
    private final SortedMap<NodeId, Integer> heard = new TreeMap<>();
    private volatile int ofAll = 1;
    private volatile boolean allowsJournal;

    public HostLevels(int own) {
        this.own = Math.min(own, MemberReport.LATEST_LEVEL);
    }

    public int own() {
        return own;
    }

    public void heard(NodeId host, int level) {
        heard.put(host, level);
    }

    /**
     * The catalog's command version stands in for what is not known, because all hosts have allowed the level of that
     * number. The exception is a catalog that has adopted a group, which has version 2 at level 1 too.
     */
    public void update(Set<NodeId> hosts, int catalogVersion, boolean hasAdopted) {
        allowsJournal = catalogVersion >= JOURNAL_VERSION;
        heard.keySet().retainAll(hosts);
        int least = heard.values().stream()
                .mapToInt(level -> level == UNTOLD ? catalogVersion : level)
                .reduce(own, Math::min);
        int ofSilent = hasAdopted && catalogVersion == CatalogCodecs.FULL_SPECS ? 1 : catalogVersion;

        ofAll = heard.size() + 1 == hosts.size() ? least : Math.min(least, ofSilent);
    }

    int allowed() {
        return ofAll;
    }

    boolean allowsJournal() {
        return allowsJournal;
    }
}
