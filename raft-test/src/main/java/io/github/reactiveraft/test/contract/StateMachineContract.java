package io.github.reactiveraft.test.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.replicas.Divergence;
import io.github.reactiveraft.test.replicas.Mistake;
import io.github.reactiveraft.test.replicas.Output;
import io.github.reactiveraft.test.replicas.RealClock;
import io.github.reactiveraft.test.replicas.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * The tests that every {@link StateMachine} has to pass. It must be deterministic, and queries must not change it.
 * Codecs and snapshots must lose nothing, and equal states must have equal digests. To use it, implement this interface
 * in a test class, and provide {@link #machine}, {@link #commands} and {@link #queries}. A failure says where two
 * replicas differ, and what the likely mistake is.
 *
 * <p>Both replicas run in one JVM, so differences between JVMs stay hidden, such as the order of {@code Set.of}. Do not
 * iterate over hash-ordered collections.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public interface StateMachineContract<C, Q, R>
        extends SnapshotContract<C, Q, R>, BlockingContract<C, Q, R>, FileContract<C, Q, R> {

    @Test
    default void replicasThatApplyTheSamePutOutTheSame() {
        ReplicaRun<C, Q, R> one = ReplicaPair.plain(this);
        RealClock.moveOn();
        ReplicaRun<C, Q, R> other = ReplicaPair.plain(this);

        new ReplicaPair<>(this, one, "in one replica", other, "in another that applied the same commands")
                .requireSame(part -> Mistake.sourceOfItsOwn(one.machine().getClass()));
    }

    @Test
    @ResourceLock(Resources.LOCALE)
    @ResourceLock(Resources.TIME_ZONE)
    default void neitherLanguageNorTimeZoneOfAMachineMatter() {
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        try {
            ReplicaRun<C, Q, R> here = run(Locale.ROOT, "UTC");
            // No dot on a lower-case i; other digits, another calendar; a zone that is nearly a day and a half away.
            ReplicaRun<C, Q, R> turkey = run(Locale.forLanguageTag("tr-TR"), "Pacific/Kiritimati");
            ReplicaRun<C, Q, R> thailand = run(Locale.forLanguageTag("th-TH-u-ca-buddhist-nu-thai"), "Asia/Kathmandu");

            Locale.setDefault(Locale.ROOT);
            String english = "where the language is none and the time zone UTC";
            new ReplicaPair<>(this, here, english, turkey, "in Turkish, in the time zone of Kiritimati")
                    .requireSame(part -> Mistake.place());
            new ReplicaPair<>(this, here, english, thailand, "in Thai, in the time zone of Kathmandu")
                    .requireSame(part -> Mistake.place());
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
    }

    private ReplicaRun<C, Q, R> run(Locale locale, String zone) {
        Locale.setDefault(locale);
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        return ReplicaPair.plain(this);
    }

    @Test
    default void queriesChangeNothing() {
        List<C> commands = StateMachineUnderTest.commandsOf(this);
        try (ReplicaRun<C, Q, R> silent = new ReplicaRun<>(machine());
                ReplicaRun<C, Q, R> asked = new ReplicaRun<>(machine())) {

            for (C command : commands) {
                silent.apply(command);
                queries().forEach(asked::answer);
                asked.apply(command);
            }
            silent.ask(queries());
            asked.ask(queries());

            new ReplicaPair<>(this, silent, "in a replica that nobody asked", asked, "in one that was asked queries")
                    .requireSame(Mistake::changedByQueries);
        }
    }

    @Test
    default void askedTwiceTheMachineAnswersTheSame() {
        try (ReplicaRun<C, Q, R> replica = new ReplicaRun<>(machine())) {
            List<Output> once = new ArrayList<>();
            List<Output> again = new ArrayList<>();

            for (C command : StateMachineUnderTest.commandsOf(this)) {
                replica.apply(command);
                for (Q query : queries()) {
                    once.add(replica.answer(query));
                    again.add(replica.answer(query));
                }
            }

            Divergence.first(once, "when it is asked once", again, "when it is asked again")
                    .ifPresent(divergence ->
                            ReplicaPair.fail(this, divergence, () -> Mistake.changedByQueries(Optional.empty())));
        }
    }

    @Test
    default void whatWasPutOutStaysAsItWas() {
        for (ReplicaRun.Given<R> given : ReplicaPair.plain(this).given()) {
            Output now = Output.of(given.output().what(), machine().resultCodec(), given.value());
            Divergence.first(List.of(given.output()), "when it was put out", List.of(now), "some commands later")
                    .ifPresent(divergence ->
                            Assertions.fail("Something changed: " + divergence.told() + ". " + Mistake.givenAway()));
        }
    }

    @Test
    default void nothingIsAnsweredWithNull() {
        ReplicaPair.plain(this);
    }

    @Test
    default void codecsLoseNothing() {
        StateMachine<C, Q, R> machine = machine();
        for (C command : StateMachineUnderTest.commandsOf(this)) {
            assertLossless(machine.commandCodec(), ReplicaRun.encode(machine.commandCodec(), command));
        }
        queries()
                .forEach(query -> assertLossless(machine.queryCodec(), ReplicaRun.encode(machine.queryCodec(), query)));
        for (ReplicaRun.Given<R> given : ReplicaPair.plain(this).given()) {
            byte[] encoded = new byte[given.output().encoded().length()];
            given.output().encoded().copyTo(encoded, 0);
            assertLossless(machine.resultCodec(), encoded);
        }
    }

    private static <T> void assertLossless(Codec<T> codec, byte[] encoded) {
        T decoded = ReplicaRun.decode(codec, encoded);
        assertArrayEquals(
                encoded,
                ReplicaRun.encode(codec, decoded),
                () -> Shown.text(decoded) + " encoded, decoded and encoded again");
    }
}
