package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ValidatedCommandTest {

    private static final AtomicInteger READ_COUNT = new AtomicInteger();

    record Counted() implements Command<Integer> {
        Counted {
            READ_COUNT.incrementAndGet();
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // The test needs a field that can be changed.
    record Upload(byte[] content) implements Command<Integer> {}

    @Test
    void handlerGetsTheCommandAsItWasSentEvenIfAValidatorHasChangedIt() {
        Member member = Member.of(Service.named("uploads")
                .validate(Upload.class, upload -> Arrays.fill(upload.content(), (byte) 0))
                .command(Upload.class, (upload, tx) -> (int) upload.content()[0])
                .build());

        // The first command changes the schema, and is read again for that reason.
        assertThat(member.submit(new Upload(new byte[] {7}))).isEqualTo(7);
        assertThat(member.submit(new Upload(new byte[] {8}))).isEqualTo(8);
    }

    @Test
    void leaderReadsACommandOnceIfThereIsNoValidator() {
        Member member = Member.of(Service.named("counts")
                .command(Counted.class, (counted, tx) -> READ_COUNT.get())
                .build());
        Counted command = new Counted();
        member.submit(command);
        READ_COUNT.set(0);

        assertThat(member.submit(command)).isEqualTo(1);
    }
}
