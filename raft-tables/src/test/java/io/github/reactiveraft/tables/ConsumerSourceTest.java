package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A new consumer gets another source for its ids if the group knows keys with that source, as it does after a leader of
 * 0.6 has dropped a consumer of the same name. An event has its source in the place of its time.
 */
class ConsumerSourceTest extends MachineFixture {

    record Letter(String to) {}

    private long stampOfFirstEvent(String consumer) {
        return member.submit(new BuiltIn.Claim(consumer)).events().get(0).time();
    }

    private static String idOfPostman(long stamp, int number) {
        return "postman-" + (stamp / 100 * 100 + String.valueOf(number).length()) + "-5-" + number;
    }

    @ParameterizedTest
    @ValueSource(strings = {"unused", "pinned", "kept", "forgotten"})
    void sourceChangesOnlyIfOneOfItsIdsHasBeenAKey(String key) {
        nameCluster();
        run(tx -> tx.emit(new Mail("ann")));
        // All consumers begin with the same number in their sources.
        long stamp = stampOfFirstEvent("mailer");
        if (!key.equals("unused")) {
            run(idOfPostman(stamp, 1), tx -> {});
        }
        if (key.equals("kept") || key.equals("forgotten")) {
            // A later id unpins the first, and is not kept itself if its command fails.
            code = MachineFixture::fail;
            member.apply(keyed(idOfPostman(stamp, BuiltIn.DELIVERY_WINDOW + 1), KeyOptions.NONE, RUN));
        }
        member.advance(key.equals("forgotten") ? Duration.ofDays(3) : SECOND);

        member = member.restartedAs(
                base().consumer(DurableConsumer.of("postman", Letter.class)).build());
        nameCluster();
        member.upgrade();
        run(tx -> tx.emit(new Letter("ann")));

        assertThat(stampOfFirstEvent("postman") == stamp).isEqualTo(key.equals("unused"));
    }
}
