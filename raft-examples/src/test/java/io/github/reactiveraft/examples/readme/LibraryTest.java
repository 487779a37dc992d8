package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** The manual's services do what it says. */
class LibraryTest {

    private static final Library.CopyId COPY = new Library.CopyId("978-0", 1);

    @Seeds(1)
    void scoresRefuseWhatWouldBeNegative(RaftClusters clusters) {
        var cluster = clusters.simulated(Scores.SERVICE::machine);
        ServiceClient scores = ServiceClient.of(cluster.client("c1"), cluster.scheduler());

        StepVerifier.create(scores.submit(new Scores.Add("ann", 5)))
                .expectNext(5L)
                .verifyComplete();
        StepVerifier.create(scores.submit(new Scores.Add("ann", -6))).verifyErrorMessage("ann has too few points");
        StepVerifier.create(scores.submit(new Scores.Add("ann", Long.MAX_VALUE)))
                .verifyError(HandlerException.class);
        StepVerifier.create(scores.read(new Scores.PointsOf("ann")))
                .expectNext(5L)
                .verifyComplete();
    }

    @Seeds(1)
    void libraryLendsOnceAndMailsReminders(RaftClusters clusters) {
        var cluster = clusters.simulated(Library.SERVICE::machine);
        ServiceClient library = ServiceClient.of(cluster.backgroundClient("c1"), cluster.scheduler());
        List<Integer> counts = new ArrayList<>();
        List<String> mails = new ArrayList<>();
        Library.lentCopies(library, COPY.isbn()).subscribe(counts::add);
        Library.mail(library, (reader, id) -> Mono.fromRunnable(() -> mails.add(reader)));
        cluster.advance(Duration.ofSeconds(3));

        assertThat(cluster.drive(Library.lendOrExplain(library, COPY)).block()).startsWith("Yours until");
        assertThat(cluster.drive(Library.lendOrExplain(library, COPY)).block()).startsWith("Lent until");
        cluster.drive(library.submit(new Library.Remind(COPY)).then(library.submit(new Library.Return(COPY))))
                .block();
        cluster.advance(Duration.ofSeconds(3));

        assertThat(counts).containsExactly(0, 1, 0);
        assertThat(mails).containsExactly("ann");
    }
}
