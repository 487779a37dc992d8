package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.QueryView;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Counts how often each number was submitted, in an H2 database that belongs to this node alone. */
final class SqlHistogram implements BlockingStateMachine<Long, Long, Long>, AutoCloseable {

    private static final int ROW_BYTES = 2 * Long.BYTES;
    private static final int CHUNK_ROWS = 4_096;

    private final Session writer;
    private final Session forQueries;
    private final Session forSnapshots;

    SqlHistogram(String url) {
        writer = new Session(url);
        forQueries = new Session(url);
        forSnapshots = new Session(url);
    }

    // snippet: apply
    @Override
    public void clear() {
        writer.update("DROP TABLE IF EXISTS counts");
        writer.update("CREATE TABLE counts (number BIGINT PRIMARY KEY, amount BIGINT)");
    }

    @Override
    public Long apply(Long number, ApplyContext<Long> context) {
        long amount = amountOf(number, writer) + 1;
        writer.update("MERGE INTO counts VALUES (?, ?)", number, amount);
        return amount;
    }

    @Override
    public void endBatch() {
        writer.commit();
    }

    @Override
    public Long query(Long number) {
        return amountOf(number, writer);
    }

    private static long amountOf(long number, Session session) {
        return session.select("SELECT COALESCE(MAX(amount), 0) FROM counts WHERE number = ?", number)
                .getLong();
    }
    // end

    // snippet: view
    @Override
    public Optional<QueryView<Long, Long>> openView() {
        begin(forQueries);
        return Optional.of(new QueryView<>() {
            @Override
            public Long query(Long number) {
                return amountOf(number, forQueries);
            }

            @Override
            public void close() {
                forQueries.commit();
            }
        });
    }

    /** Starts a new transaction with snapshot isolation. H2 takes its snapshot at the first read. */
    private static void begin(Session session) {
        session.commit();
        amountOf(0, session);
    }
    // end

    @Override
    public Publisher<ByteBuffer> snapshot() {
        begin(forSnapshots);
        return Mono.fromSupplier(() -> chunk(">=", Long.MIN_VALUE))
                .expand(last -> last.limit() == 0
                        ? Mono.empty()
                        : Mono.fromSupplier(() -> chunk(">", last.getLong(last.limit() - ROW_BYTES))))
                .map(ByteBuffer::duplicate)
                .doOnComplete(forSnapshots::commit);
    }

    private ByteBuffer chunk(String comparison, long number) {
        return forSnapshots.select(
                "SELECT number, amount FROM counts WHERE number " + comparison + " ? ORDER BY number LIMIT ?",
                number,
                CHUNK_ROWS);
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        writer.update("DELETE FROM counts");
        // A chunk may end in the middle of a row.
        ByteBuffer row = ByteBuffer.allocate(ROW_BYTES);
        return chunks.doOnNext(chunk -> insert(chunk, row))
                .doOnComplete(writer::commit)
                .then();
    }

    private void insert(ByteBuffer chunk, ByteBuffer row) {
        while (chunk.hasRemaining()) {
            row.put(chunk.get());
            if (!row.hasRemaining()) {
                writer.update("INSERT INTO counts VALUES (?, ?)", row.getLong(0), row.getLong(Long.BYTES));
                row.clear();
            }
        }
    }

    @Override
    public Codec<Long> commandCodec() {
        return Codec.int64();
    }

    @Override
    public Codec<Long> queryCodec() {
        return Codec.int64();
    }

    @Override
    public Codec<Long> resultCodec() {
        return Codec.int64();
    }

    /** Call it when the node has terminated. */
    @Override
    public void close() throws SQLException {
        forSnapshots.connection.close();
        forQueries.connection.close();
        writer.connection.close();
    }

    /** A connection for statements whose parameters and columns are all numbers. */
    private static final class Session {

        private final Connection connection;

        Session(String url) {
            try {
                connection = DriverManager.getConnection(url);
                connection.setAutoCommit(false);
            } catch (SQLException failure) {
                throw new IllegalStateException("Cannot open " + url, failure);
            }
            update("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SNAPSHOT");
        }

        void update(String sql, long... parameters) {
            try (PreparedStatement statement = prepare(sql, parameters)) {
                statement.execute();
            } catch (SQLException failure) {
                throw new IllegalStateException(sql + " failed", failure);
            }
        }

        void commit() {
            update("COMMIT");
        }

        /** The numbers of all rows, one after the other. */
        ByteBuffer select(String sql, long... parameters) {
            try (PreparedStatement statement = prepare(sql, parameters);
                    ResultSet rows = statement.executeQuery()) {
                List<Long> numbers = new ArrayList<>();
                while (rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        numbers.add(rows.getLong(column));
                    }
                }
                ByteBuffer encoded = ByteBuffer.allocate(numbers.size() * Long.BYTES);
                numbers.forEach(encoded::putLong);
                return encoded.flip();
            } catch (SQLException failure) {
                throw new IllegalStateException(sql + " failed", failure);
            }
        }

        private PreparedStatement prepare(String sql, long... parameters) throws SQLException {
            PreparedStatement statement = connection.prepareStatement(sql);
            for (int i = 0; i < parameters.length; i++) {
                statement.setLong(i + 1, parameters[i]);
            }
            return statement;
        }
    }
}
