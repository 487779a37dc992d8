package io.github.reactiveraft.transport.rsocket;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class StartQueueTest {
    private static final List<Endpoint> SEEDS = List.of(new Endpoint("a", 1));

    private final StartQueue queue = new StartQueue();
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<Client> admitted = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();

    private final class Client {
        private final Sinks.One<Boolean> answered = Sinks.one();
        private final Mono<Void> admission;
        private final Disposable waiting;

        Client(List<Endpoint> seeds) {
            admission = queue.admission(seeds, answered.asMono(), clock);
            waiting = connect();
        }

        Disposable connect() {
            return admission.thenReturn(this).subscribe(admitted::add, failures::add);
        }

        void answer() {
            answered.tryEmitValue(true).orThrow();
        }
    }

    private List<Client> start(int count) {
        return IntStream.range(0, count).mapToObj(n -> new Client(SEEDS)).toList();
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
        clients.get(0).answer();
        clock.advanceTimeBy(Duration.ofMillis(500));
        clients.subList(1, 9).forEach(Client::answer);

        clock.advanceTimeBy(Duration.ofMillis(1_999));
        assertThat(admitted).hasSize(9);
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(admitted).hasSize(10);
        clients.get(9).answer();
        assertThat(admitted).hasSize(12);
    }

    @Test
    void aClusterThatIsFarAwayIsNotOverloaded() {
        List<Client> clients = start(30);
        clients.get(0).answered.tryEmitEmpty().orThrow();
        clock.advanceTimeBy(Duration.ofMillis(900));

        clients.subList(1, 9).forEach(Client::answer);

        assertThat(admitted).hasSize(17);
    }

    @Test
    void allLearnOfAnOutageAfterTwoTurnsAndTakeTurnsAgainAfterIt() {
        List<Client> clients = start(100);

        clock.advanceTimeBy(Duration.ofSeconds(4));
        assertThat(failures).hasSize(91).hasOnlyElementsOfType(TimeoutException.class);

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
        new Client(List.of(new Endpoint("b", 1)));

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
