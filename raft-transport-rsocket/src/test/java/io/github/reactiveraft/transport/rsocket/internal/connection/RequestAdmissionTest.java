package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.transport.rsocket.internal.connection.RequestAdmission.Verdict;
import io.github.reactiveraft.transport.rsocket.internal.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.PayloadFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestAdmissionTest {

    private static final ByteBufAllocator ALLOCATOR = ByteBufAllocator.DEFAULT;
    private static final int FRAGMENT = 20_000;

    private final MemoryBudget budget = new MemoryBudget(10 * FRAGMENT);
    private final List<Integer> refused = new ArrayList<>();
    private final MockTicker time = Ticker.newMockTicker();
    private final RequestAdmission admission = admission();

    private RequestAdmission admission() {
        RequestAdmission created = new RequestAdmission(budget, 9 * FRAGMENT, time::nanoTime);
        created.refuseWith((stream, header) -> () -> refused.add(stream));
        return created;
    }

    private static Verdict admit(RequestAdmission admission, ByteBuf frame, int length) {
        try {
            return admission.admit(frame, length);
        } finally {
            frame.release();
        }
    }

    private static Verdict begin(RequestAdmission admission, int stream, boolean hasMore) {
        return admit(
                admission,
                RequestResponseFrameCodec.encode(ALLOCATOR, stream, hasMore, null, Unpooled.EMPTY_BUFFER),
                FRAGMENT);
    }

    private static Verdict proceed(RequestAdmission admission, int stream, boolean hasMore) {
        return admit(
                admission,
                PayloadFrameCodec.encode(ALLOCATOR, stream, hasMore, false, true, null, Unpooled.EMPTY_BUFFER),
                FRAGMENT);
    }

    @Test
    void begunRequestsAreCompletedAndNewOnesRefused() {
        RequestAdmission other = admission();
        for (int stream = 1; stream <= 7; stream += 2) {
            assertThat(begin(admission, stream, true)).isEqualTo(Verdict.ADMITTED);
        }
        assertThat(begin(other, 1, true)).isEqualTo(Verdict.SKIPPED);
        assertThat(proceed(other, 1, true)).isEqualTo(Verdict.SKIPPED);
        assertThat(proceed(other, 1, false)).isEqualTo(Verdict.SKIPPED);

        assertThat(proceed(admission, 1, false)).isEqualTo(Verdict.ADMITTED);
        assertThat(refused).containsExactly(1);
    }

    @Test
    void refusedRequestReleasesItsMemory() {
        RequestAdmission other = admission();
        begin(admission, 1, true);
        begin(other, 1, true);
        for (int count = 0; count < 7; count++) {
            assertThat(proceed(admission, 1, true)).isEqualTo(Verdict.ADMITTED);
        }

        assertThat(proceed(other, 1, true)).isEqualTo(Verdict.CANCELLED);
        assertThat(proceed(other, 1, false)).isEqualTo(Verdict.SKIPPED);
        assertThat(budget.taken()).isLessThan(9 * FRAGMENT);
    }

    @Test
    void stalledRequestIsRefused() {
        begin(admission, 1, true);
        begin(admission, 3, false);
        time.advance(20, TimeUnit.SECONDS);
        begin(admission, 5, true);
        time.advance(20, TimeUnit.SECONDS);

        assertThat(admission.refuseStalled()).containsExactly(1);
        assertThat(refused).containsExactly(1);
        assertThat(proceed(admission, 1, false)).isEqualTo(Verdict.SKIPPED);
        assertThat(proceed(admission, 5, false)).isEqualTo(Verdict.ADMITTED);
    }

    @Test
    void tooManyBytesOfAMemberCloseTheConnection() {
        admission.refuseWith((stream, header) -> null);
        for (int stream = 1; stream <= 15; stream += 2) {
            begin(admission, stream, true);
        }

        assertThatThrownBy(() -> begin(admission, 17, true)).isInstanceOf(MalformedFrameException.class);
    }

    @Test
    void nothingIsAdmittedAfterClose() {
        begin(admission, 1, true);
        admission.close();

        assertThat(begin(admission, 3, true)).isEqualTo(Verdict.SKIPPED);
        assertThat(budget.taken()).isZero();
    }

    @Test
    void allMemoryIsReleasedHoweverRequestsEnd() {
        SplittableRandom random = new SplittableRandom(5);
        for (int round = 0; round < 100; round++) {
            RequestAdmission one = admission();
            for (int step = 0; step < 60; step++) {
                int stream = 1 + 2 * random.nextInt(6);
                switch (random.nextInt(5)) {
                    case 0 -> begin(one, stream, random.nextBoolean());
                    case 1, 2 -> proceed(one, stream, random.nextBoolean());
                    case 3 -> admit(one, CancelFrameCodec.encode(ALLOCATOR, stream), 6);
                    default -> one.finish(stream);
                }
                assertThat(budget.taken()).isBetween(0L, 13L * FRAGMENT);
            }
            if (random.nextBoolean()) {
                for (int stream = 1; stream <= 11; stream += 2) {
                    one.finish(stream);
                }
                assertThat(one.hasRequests()).isFalse();
            } else {
                one.close();
            }
            assertThat(budget.taken()).isZero();
        }
    }
}
