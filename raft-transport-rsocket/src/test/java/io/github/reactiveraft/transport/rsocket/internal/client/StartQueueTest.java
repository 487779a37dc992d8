package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.internal.client.StartQueue.EarlyEnd;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

class StartQueueTest {
    private static final List<Endpoint> SEEDS = List.of(new Endpoint("a", 1));

    private final StartQueue queue = new StartQueue();
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<Client> admitted = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();

    private final class Client {
        private final Sinks.One<Boolean> answered = Sinks.one();
        private final Sinks.Many<EarlyEnd> earlyEnds = Sinks.many().multicast().directBestEffort();
        private final Mono<Void> admission;
        private final Disposable waiting;

        Client(List<Endpoint> seeds, Scheduler timers) {
            admission = queue.admission(seeds, answered.asMono(), earlyEnds.asFlux(), timers);
            waiting = connect();
        }

        Disposable connect() {
            return admission.thenReturn(this).subscribe(admitted::add, failures::add);
        }

        void endEarly(EarlyEnd why) {
            earlyEnds.tryEmitNext(why).orThrow();
        }

        void answer() {
            answered.tryEmitValue(true).orThrow();
        }
    }

    private List<Client> start(int count) {
        return IntStream.range(0, count).mapToObj(n -> new Client(SEEDS, clock)).toList();
    }

    @Test
    void aClientCanBeClosedWhileItEntersTheQueue() {
        Sinks.One<Boolean> answered = Sinks.one();
        List<Endpoint> closingSeeds = new AbstractList<>() {
            @Override
            public Endpoint get(int index) {
                answered.tryEmitEmpty();
                return SEEDS.get(index);
            }

            @Override
            public int size() {
                return SEEDS.size();
            }
        };

        Mono<Void> admission = queue.admission(closingSeeds, answered.asMono(), Flux.never(), clock);

        assertThat(admission.toFuture()).isCompleted();
    }

    @Test
    void eachAnswerAdmitsTheNextClient() {
        List<Client> clients = start(1_000);
        assertThat(admitted).isEqualTo(clients.subList(0, 8));

        clients.forEach(Client::answer);

        assertThat(admitted).isEqualTo(clients);
    }

    @Test
    void aClientConnectsFreelyInItsTurnAndAfterItsAnswer() {
        Client first = start(20).get(0);
        admitted.clear();

        first.connect();
        first.answer();
        admitted.removeIf(other -> other != first);
        first.connect();

        assertThat(admitted).containsExactly(first, first);
    }

    @Test
    void slowAnswersAdmitOneClientAfterAPauseUntilTheyAreFastAgain() {
        List<Client> clients = start(30);
        clients.subList(0, 8).forEach(Client::answer);
        clock.advanceTimeBy(Duration.ofMillis(500));
        clients.subList(8, 16).forEach(Client::answer);

        clock.advanceTimeBy(Duration.ofMillis(1_999));
        assertThat(admitted).hasSize(16);
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(admitted).hasSize(17);
        clients.get(16).answer();
        assertThat(admitted).hasSize(19);
    }

    @Test
    void theLastFewClientsWaitForNoPause() {
        List<Client> clients = start(9);
        clients.get(0).answer();
        clock.advanceTimeBy(Duration.ofMillis(500));
        clients.get(8).answer();

        assertThat(start(1)).isSubsetOf(admitted);
    }

    @Test
    void theLastFewClientsStartTogetherAfterATimeout() {
        List<Client> clients = start(12);

        clock.advanceTimeBy(Duration.ofSeconds(2));

        assertThat(admitted).isEqualTo(clients);
    }

    @Test
    void aClientThatHasWaitedGoesOnInItsOwnThread() {
        List<Runnable> tasks = new ArrayList<>();
        List<Client> clients = start(8);
        new Client(SEEDS, Schedulers.fromExecutor(tasks::add));

        clients.get(0).answer();

        assertThat(admitted).isEqualTo(clients);
        assertThat(tasks).hasSize(1);
    }

    @Test
    void aRefusedClientMakesWayAndQueuesAgain() {
        List<Client> clients = start(10);

        clients.get(0).endEarly(EarlyEnd.REFUSED);
        clients.get(0).connect();

        assertThat(admitted).isEqualTo(clients.subList(0, 9));
    }

    @Test
    void refusalsWidenTheQueueAgainAfterATimeout() {
        List<Client> clients = start(30);
        clock.advanceTimeBy(Duration.ofSeconds(2));

        clients.get(8).endEarly(EarlyEnd.REFUSED);

        assertThat(admitted).hasSize(11);
    }

    @Test
    void aQuickRefusalMakesNoAnswerLookSlow() {
        List<Client> clients = start(30);
        clients.subList(0, 8).forEach(client -> client.endEarly(EarlyEnd.REFUSED));
        clock.advanceTimeBy(Duration.ofMillis(500));

        clients.subList(8, 16).forEach(Client::answer);

        assertThat(admitted).hasSize(24);
    }

    @Test
    void aNodeThatFallsSilentCountsAsOverloaded() {
        List<Client> clients = start(30);
        clients.subList(0, 8).forEach(Client::answer);
        clock.advanceTimeBy(Duration.ofMillis(400));

        clients.subList(8, 16).forEach(client -> client.endEarly(EarlyEnd.PARTLY_ANSWERED));
        clock.advanceTimeBy(Duration.ofMillis(1_600));

        assertThat(admitted).hasSize(17);
    }

    /** The first turns of a process load the classes. */
    @Test
    void aTurnIsNotSlowBecauseALaterOneWasFaster() {
        List<Client> clients = start(30);
        clock.advanceTimeBy(Duration.ofMillis(1_500));
        clients.get(0).answer();
        clients.get(8).answer();

        clients.subList(1, 8).forEach(Client::answer);

        assertThat(admitted).hasSize(17);
    }

    @Test
    void clientsWhoseThreadHasEndedKeepNoPlace() {
        VirtualTimeScheduler ended = VirtualTimeScheduler.create();
        IntStream.range(0, 20).forEach(n -> new Client(SEEDS, ended));
        ended.dispose();
        admitted.clear();

        assertThat(start(8)).isEqualTo(admitted);
    }

    @Test
    void aClusterThatIsFarAwayIsNotOverloaded() {
        List<Client> clients = start(30);
        clients.get(0).answered.tryEmitEmpty().orThrow();
        clock.advanceTimeBy(Duration.ofMillis(900));
        clients.subList(1, 9).forEach(Client::answer);
        clock.advanceTimeBy(Duration.ofMillis(900));

        clients.subList(9, 17).forEach(Client::answer);

        assertThat(admitted).hasSize(25);
    }

    @Test
    void thoseThatWaitLearnOfAnOutageInPortionsAndTakeTurnsAgainAfterIt() {
        List<Client> clients = start(40);

        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(failures).isEmpty();
        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(failures).hasSize(16);
        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(failures).hasSize(30).hasOnlyElementsOfType(TimeoutException.class);

        admitted.clear();
        clients.forEach(Client::connect);
        assertThat(admitted).isEqualTo(clients.subList(0, 8));
    }

    @Test
    void aFewClientsNeverWaitNorDoThoseOfAnotherCluster() {
        List<Client> few = start(4);
        clock.advanceTimeBy(Duration.ofSeconds(1));
        start(4);
        clock.advanceTimeBy(Duration.ofSeconds(1));

        few.forEach(Client::connect);
        new Client(List.of(new Endpoint("b", 1)), clock);

        assertThat(admitted).hasSize(13);
    }

    @Test
    void aClientThatGivesUpLosesItsPlace() {
        List<Client> clients = start(10);

        clients.get(8).waiting.dispose();
        clients.get(0).answer();

        assertThat(admitted).hasSize(9).last().isSameAs(clients.get(9));
    }
}
