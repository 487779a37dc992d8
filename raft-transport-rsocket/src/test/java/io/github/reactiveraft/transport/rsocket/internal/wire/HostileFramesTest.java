package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.fuzz.Checksums;
import io.github.reactiveraft.api.fuzz.HostileInputs;
import io.github.reactiveraft.api.fuzz.Mutator;
import io.github.reactiveraft.api.fuzz.Trials;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.RaftFrames;
import io.github.reactiveraft.transport.rsocket.RaftFrames.Received;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Randomly damaged frames are malformed, or decode to valid messages. */
final class HostileFramesTest {

    private static final int SAMPLES = 300;

    /** Memory for up to 31 names in a frame: each may have only two bytes, but is an object, and is checked. */
    private static final int NAMES = SnapshotCodec.MAX_VOTER_COUNT * 512;

    private static final LocalNode N1 = Peers.node("n1");

    @Test
    void requestsAreMalformedOrMessages() {
        hostile(requests()).feed(frame -> Frames.request(frame)).requireReached(25);
    }

    @Test
    void peerMessagesAreMalformedOrMessages() {
        Samples samples = new Samples(4);
        List<byte[]> frames = IntStream.range(0, 256)
                .mapToObj(type -> Frames.bytes(header(samples), message(type)))
                .toList();

        hostile(frames).feed(frame -> Frames.request(frame)).requireReached(10);
    }

    @Test
    void damagedPeerMessagesAreNeverAnotherMessage() {
        Samples samples = new Samples(7);

        assertNeverAnotherMessage(seed -> Frames.bytes(header(samples), message((int) seed % 256)), Frames::request);
    }

    @Test
    void peerMessageWithoutATypeOrOfTypeZeroWithAPayloadIsMalformed() {
        byte[] valid = Frames.bytes(header(new Samples(1)), message(0));

        for (int length : new int[] {valid.length - 1, valid.length + 1}) {
            byte[] frame = Frames.resealed(Arrays.copyOf(valid, length));
            assertThat(Frames.isMessage(() -> Frames.request(frame))).isFalse();
        }
    }

    private static PeerMessage message(int type) {
        return new PeerMessage(type, Bytes.of(new byte[type % 32]));
    }

    @Test
    void responsesAreMalformedOrMessages() {
        hostile(responses()).feed(frame -> Frames.response(frame)).requireReached(20);
    }

    /** The decoder for received requests never throws. */
    @Test
    void receivedFramesAreRequestsOrRefused() {
        RaftFrames frames = RaftFrames.of(N1);

        hostile(requests())
                .feed(frame -> {
                    if (frames.decodeRequest(frame) instanceof Received.Refusal refusal) {
                        throw new MalformedFrameException(refusal.refused().message());
                    }
                })
                .requireReached(20);
    }

    @Test
    void damagedRequestsAreNeverAnotherMessage() {
        Samples samples = new Samples(8);
        assertNeverAnotherMessage(seed -> Frames.bytes(header(samples), samples.request()), Frames::request);
    }

    @Test
    void damagedResponsesAreNeverAnotherMessage() {
        Samples samples = new Samples(9);
        assertNeverAnotherMessage(
                seed -> Frames.bytes(new Sender(samples.node(), Incarnation.of(seed)), samples.response()),
                Frames::response);
    }

    private interface Source {
        byte[] frame(long number);
    }

    private interface Reader {
        Object read(byte[] frame);
    }

    /** A damaged frame with its old checksum is never accepted. */
    private static void assertNeverAnotherMessage(Source source, Reader reader) {
        List<byte[]> sent = new ArrayList<>();
        for (int number = 0; number < SAMPLES; number++) {
            sent.add(source.frame(number));
        }
        Trials.ofInputs(HostileFramesTest.class, HostileInputs.COUNT).run(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] frame = sent.get(random.nextInt(SAMPLES));
            byte[] damaged = new Mutator(random).mutated(frame, sent.get(random.nextInt(SAMPLES)));
            // The damage may have changed nothing, or replaced the whole frame by another one.
            boolean isSent = sent.stream().anyMatch(each -> Arrays.equals(each, damaged));
            assertThat(Frames.isMessage(() -> reader.read(damaged))).isEqualTo(isSent);
        });
    }

    private static HostileInputs hostile(List<byte[]> valid) {
        return HostileInputs.of(HostileFramesTest.class, valid, MalformedFrameException.class)
                .within(8 * 1_024 + NAMES, 16)
                .sealedBy(HostileFramesTest::sealed);
    }

    /** Makes lengths and checksums valid, and mostly also the start, else the rest would not be decoded. */
    private static byte[] sealed(byte[] frame, SplittableRandom random) {
        if (frame.length < WireFormat.START_BYTES) {
            return frame;
        }
        if (random.nextInt(8) > 0) {
            frame[0] = WireFormat.MAGIC;
            frame[1] = WireFormat.VERSION;
            frame[3] = 0;
        }
        if (random.nextInt(8) > 0) {
            return Frames.resealed(sealedEntries(frame));
        }
        return Frames.divided(frame, random.nextInt(frame.length));
    }

    private static byte[] sealedEntries(byte[] frame) {
        int length = Unpooled.wrappedBuffer(frame).getIntLE(WireFormat.ENTRIES_LENGTH_AT);
        if (length > 0 && length <= frame.length - WireFormat.START_BYTES) {
            Checksums.sealEntries(frame, frame.length - length, frame.length);
        }
        return frame;
    }

    private static List<byte[]> requests() {
        Samples samples = new Samples(3);
        List<byte[]> requests = new ArrayList<>();
        for (int number = 0; number < SAMPLES; number++) {
            requests.add(Frames.bytes(header(samples), samples.request()));
        }
        return requests;
    }

    /** For the node that reads it. */
    private static RequestHeader header(Samples samples) {
        return RequestHeader.of(Peers.node(samples.node().value()), N1.self().node());
    }

    private static List<byte[]> responses() {
        Samples samples = new Samples(5);
        List<byte[]> responses = new ArrayList<>();
        for (int number = 0; number < SAMPLES; number++) {
            responses.add(Frames.bytes(new Sender(samples.node(), Incarnation.of(number)), samples.response()));
        }
        return responses;
    }
}
