package io.github.reactiveraft.benchmarks.ours;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What {@link SeatsAsService} does, written by hand: binary codecs, a sorted map, a digest, changes and snapshots. */
final class SeatsMachine implements StateMachine<Seats.Book, Long, SeatsMachine.Result> {

    private static final int ROWS_IN_CHUNK = 512;
    private static final Codec<Seats.Book> COMMANDS = Codec.of(SeatsMachine::encode, SeatsMachine::readBook);
    private static final Codec<Result> RESULTS = Codec.of(SeatsMachine::encode, SeatsMachine::readResult);

    private final Map<Seats.Key, Seats.Seat> seats =
            new TreeMap<>(Comparator.comparing(Seats.Key::show).thenComparingInt(Seats.Key::seat));
    private long digest;

    sealed interface Result {}

    /** Of a seat; 0 if the command was refused. */
    record Version(long number) implements Result {}

    /** A change, and a row of a snapshot. */
    record Row(Seats.Key key, Seats.Seat seat) implements Result {}

    @Override
    public Result apply(Seats.Book book, ApplyContext<Result> context) {
        Seats.Key key = book.key();
        Seats.Seat old = seats.get(key);
        if (!book.isAllowedOn(old)) {
            return new Version(0);
        }
        Row row = new Row(key, book.after(old));
        put(row);
        context.emit(row);
        return new Version(row.seat().version());
    }

    private void put(Row row) {
        Seats.Seat old = seats.put(row.key(), row.seat());
        digest += row.hashCode() - (old == null ? 0L : new Row(row.key(), old).hashCode());
    }

    /** The number of rows. */
    @Override
    public Result query(Long any) {
        return new Version(seats.size());
    }

    @Override
    public long digest() {
        return digest;
    }

    /** Copies the references, because the map changes while the snapshot is written. */
    @Override
    public Publisher<ByteBuffer> snapshot() {
        List<Row> rows = new ArrayList<>(seats.size());
        seats.forEach((key, seat) -> rows.add(new Row(key, seat)));
        return Flux.fromIterable(rows).buffer(ROWS_IN_CHUNK).map(some -> {
            ByteBuffer out = ByteBuffer.allocate(
                    some.stream().mapToInt(SeatsMachine::mostBytes).sum());
            some.forEach(row -> write(out, row));
            return out.flip();
        });
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(whole -> {
                    seats.clear();
                    digest = 0;
                    while (whole.hasRemaining()) {
                        put(readRow(whole));
                    }
                })
                .then();
    }

    @Override
    public Codec<Seats.Book> commandCodec() {
        return COMMANDS;
    }

    @Override
    public Codec<Long> queryCodec() {
        return Codec.int64();
    }

    @Override
    public Codec<Result> resultCodec() {
        return RESULTS;
    }

    private static byte[] encode(Seats.Book book) {
        ByteBuffer out = ByteBuffer.allocate(mostBytes(book.show(), book.customer(), book.note()));
        write(out, book.show()).putInt(book.seat());
        write(write(out, book.customer()), book.note()).putLong(book.price());
        return Arrays.copyOf(out.array(), out.position());
    }

    private static Seats.Book readBook(ByteBuffer in) {
        return new Seats.Book(readText(in), in.getInt(), readText(in), readText(in), in.getLong());
    }

    private static byte[] encode(Result result) {
        if (result instanceof Row row) {
            ByteBuffer out = ByteBuffer.allocate(mostBytes(row));
            write(out, row);
            return Arrays.copyOf(out.array(), out.position());
        }
        return Codec.int64().encode(((Version) result).number());
    }

    private static Result readResult(ByteBuffer in) {
        return in.remaining() == Long.BYTES ? new Version(in.getLong()) : readRow(in);
    }

    private static void write(ByteBuffer out, Row row) {
        Seats.Seat seat = row.seat();
        write(out, row.key().show()).putInt(row.key().seat());
        write(write(out, seat.customer()), seat.note()).putLong(seat.price()).putLong(seat.version());
    }

    private static Row readRow(ByteBuffer in) {
        return new Row(
                new Seats.Key(readText(in), in.getInt()),
                new Seats.Seat(readText(in), readText(in), in.getLong(), in.getLong()));
    }

    private static int mostBytes(Row row) {
        return mostBytes(row.key().show(), row.seat().customer(), row.seat().note());
    }

    /** Three lengths, the seat's number, two longs, and up to three bytes for each char. */
    private static int mostBytes(String show, String customer, String note) {
        return 4 * Integer.BYTES + 2 * Long.BYTES + 3 * (show.length() + customer.length() + note.length());
    }

    private static ByteBuffer write(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return out.putInt(bytes.length).put(bytes);
    }

    private static String readText(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }
}
