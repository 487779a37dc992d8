package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the replicas grant, revoke and list claims and sessions. */
class ClaimsAndSessionsTest {

    private static final PermitRules.Permits READ = PermitRules.Permits.of("lock/x", 100, 1, "job");
    private static final PermitRules.Permits WRITE = PermitRules.Permits.of("lock/x", 100, 100, "job");

    private final HandFedMachine state = new HandFedMachine();

    @Test
    void readLockOfAnOwnerDoesNotLetItsWaitingWriterIn() {
        SessionRules.Id reader = open();
        SessionRules.Id owner = open();
        acquire(reader, 1, READ);
        acquire(owner, 1, WRITE);
        acquire(owner, 2, READ);
        acquire(owner, 3, WRITE);

        state.apply(new ClaimRules.Release(owner, 1));
        assertThat(heldBy(owner)).containsExactly(2L);

        state.apply(new ClaimRules.Release(owner, 2));
        state.apply(new ClaimRules.Release(reader, 1));
        assertThat(heldBy(owner)).containsExactly(3L);
    }

    @Test
    void repeatedClaimKeepsItsToken() {
        SessionRules.Id session = open();
        PermitRules.Permits permit = PermitRules.Permits.of("semaphore/s", 5, 1, "");
        long token = acquire(session, 1, permit);

        assertThat(acquire(session, 1, permit)).isEqualTo(token);
        assertThat(holders(permit.name())).hasSize(1);
    }

    @Test
    void revokedSessionLeavesTheLine() {
        SessionRules.Id holder = open();
        SessionRules.Id revoked = open();
        SessionRules.Id next = open();
        acquire(holder, 1, WRITE);
        acquire(revoked, 1, WRITE);
        acquire(next, 1, WRITE);

        state.apply(new RevocationRules.RevokeSession(revoked.index(), false));
        state.apply(new ClaimRules.Release(holder, 1));

        assertThat(heldBy(next)).containsExactly(1L);
    }

    @Test
    void clientCannotReleaseTheRevocationOfItsSession() {
        SessionRules.Id session = open();
        state.apply(new RevocationRules.RevokeSession(session.index(), false));

        state.apply(new ClaimRules.Release(session, ClaimRules.Granted.WHOLE_SESSION));

        assertThat(state.apply(new SessionRules.Renew(session)).isLive()).isFalse();
    }

    @Test
    void endingASessionKeepsTheOtherChangesOfItsEntry() {
        SessionRules.Id expiring = open();
        state.apply(new MapRules.Put("m", "k", MapRules.ANY, EncodedValue.EMPTY, 1_000));
        state.pass(500);
        SessionRules.Id waiter = open();
        SessionRules.Id ended = open();
        acquire(expiring, 1, WRITE);
        acquire(waiter, 1, WRITE);
        state.pass(500);

        state.apply(new RevocationRules.RevokeSession(ended.index(), true));

        assertThat(state.changes)
                .containsExactly(
                        new ClaimRules.Granted(waiter.index(), 1, 7),
                        new MapRules.Removed("m", "k", true),
                        new ClaimRules.Granted(
                                ended.index(), ClaimRules.Granted.WHOLE_SESSION, ClaimRules.Granted.REVOKED));
    }

    @Test
    void claimIsListedAsRevokedIfItOrItsSessionIs() {
        SessionRules.Id ofRevokedSession = open();
        acquire(ofRevokedSession, 1, READ);
        long revokedToken = acquire(open(), 1, READ);
        acquire(open(), 1, READ);

        state.apply(new RevocationRules.RevokeSession(ofRevokedSession.index(), false));
        state.apply(new RevocationRules.RevokeHolders(READ.name(), revokedToken));

        assertThat(holders(READ.name())).extracting(ClaimInfo::isRevoked).containsExactly(true, true, false);
    }

    @Test
    void onlyTheClaimOfASemaphoreIsListedWithItsPermits() {
        SessionRules.Id session = open();
        state.apply(new QueueRules.Offer("queue/q", EncodedValue.EMPTY, 0));
        acquire(session, 1, WRITE);
        acquire(session, 2, PermitRules.Permits.of("semaphore/s", 5, 3, ""));
        acquire(session, 3, new QueueRules.NextItem("queue/q"));

        assertThat(Stream.of("lock/x", "semaphore/s", "queue/q").flatMap(name -> holders(name).stream()))
                .extracting(ClaimInfo::permits, ClaimInfo::isExclusive)
                .containsExactly(tuple(1, true), tuple(3, false), tuple(1, false));
    }

    @Test
    void sessionOfVersion1HasNoTimeOfOpening() {
        state.apply(new SessionRules.Open(1_000));
        open();

        assertThat(state.ask(new SessionInspectionRules.ListSessions(0)).sessions())
                .extracting(SessionInfo::openedAt)
                .containsExactly(Optional.empty(), Optional.of(state.time));
    }

    @Test
    void sessionsAreListedInPagesWithoutGapsOrRepetitions() {
        state.withoutTwin();
        List<Long> ids = Stream.generate(() -> open().index()).limit(502).toList();

        SessionInspectionRules.Sessions first = state.ask(new SessionInspectionRules.ListSessions(0));
        SessionInspectionRules.Sessions second = state.ask(new SessionInspectionRules.ListSessions(first.next()));

        assertThat(first.sessions()).extracting(SessionInfo::id).isEqualTo(ids.subList(0, 500));
        assertThat(second.sessions()).extracting(SessionInfo::id).isEqualTo(ids.subList(500, 502));
        assertThat(second.next()).isZero();
    }

    private SessionRules.Id open() {
        return state.apply(new SessionRules.OpenAs(new SessionRules.Open(1_000), "test"));
    }

    private long acquire(SessionRules.Id session, long claim, ClaimRules.Resource resource) {
        return state.apply(new ClaimRules.Acquire(session, claim, resource, true))
                .value();
    }

    private List<Long> heldBy(SessionRules.Id session) {
        return state.apply(new SessionRules.Renew(session)).held().stream()
                .map(ClaimRules.Granted::claim)
                .toList();
    }

    private List<ClaimInfo> holders(String name) {
        return state.ask(new SessionInspectionRules.ListClaims(name)).holders();
    }
}
