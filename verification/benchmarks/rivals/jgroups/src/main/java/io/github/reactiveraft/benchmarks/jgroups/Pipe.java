package io.github.reactiveraft.benchmarks.jgroups;

import io.github.reactiveraft.benchmarks.rivals.Daemons;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Sends and receives frames over a TCP connection. Frames that wait together are written together. */
final class Pipe {

    private static final int BUFFER_BYTES = 256 * 1024;
    private static final int MAX_FRAME_BYTES = 16 * 1024 * 1024;

    private final Socket socket;
    private final Thread writer = Daemons.named("pipe out").newThread(this::write);
    private final BlockingQueue<Frame> waiting = new LinkedBlockingQueue<>();

    enum Kind {
        WRITE('w'),
        READ('r'),
        DONE('d'),
        FAILED('f'),
        NOT_LEADER('n');

        private final char code;

        Kind(char code) {
            this.code = code;
        }

        private static Kind of(byte code) throws IOException {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new IOException("Unknown kind of frame: " + code);
        }
    }

    static final class Frame {

        private static final byte[] NONE = new byte[0];

        private final Kind kind;
        private final long id;
        private final long sum;
        private final byte[] bytes;

        private Frame(Kind kind, long id, long sum, byte[] bytes) {
            this.kind = kind;
            this.id = id;
            this.sum = sum;
            this.bytes = bytes;
        }

        static Frame request(Kind kind, long id, byte[] bytes) {
            return new Frame(kind, id, 0, bytes);
        }

        static Frame answer(Kind kind, long id, long sum) {
            return new Frame(kind, id, sum, NONE);
        }

        Kind kind() {
            return kind;
        }

        /** An answer has the id of its request. */
        long id() {
            return id;
        }

        /** The sum, in an answer. */
        long sum() {
            return sum;
        }

        /** The command, in a request; not copied. */
        byte[] bytes() {
            return bytes;
        }
    }

    private Pipe(Socket socket) {
        this.socket = socket;
    }

    /**
     * Starts a pipe over a connection.
     *
     * @param arrived called with each frame, on one thread
     * @param ended called once at the end, on the same thread
     */
    static Pipe over(Socket socket, Consumer<Arrived> arrived, Consumer<Pipe> ended) throws IOException {
        socket.setTcpNoDelay(true);
        Pipe pipe = new Pipe(socket);
        Daemons.named("pipe in").newThread(() -> pipe.read(arrived, ended)).start();
        pipe.writer.start();
        return pipe;
    }

    /** A received frame and its pipe. */
    record Arrived(Pipe pipe, Frame frame) {}

    void send(Frame frame) {
        waiting.add(frame);
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    void close() {
        writer.interrupt();
        try {
            socket.close();
        } catch (IOException closedAnyway) {
            // Nothing else can be done.
        }
    }

    private void read(Consumer<Arrived> arrived, Consumer<Pipe> ended) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES))) {
            while (true) {
                Kind kind = Kind.of(in.readByte());
                long id = in.readLong();
                long sum = in.readLong();
                int length = in.readInt();
                if (length < 0 || length > MAX_FRAME_BYTES) {
                    throw new IOException("A frame of " + length + " bytes");
                }
                byte[] bytes = new byte[length];
                in.readFully(bytes);
                arrived.accept(new Arrived(this, new Frame(kind, id, sum, bytes)));
            }
        } catch (IOException over) {
            close();
            ended.accept(this);
        }
    }

    private void write() {
        try (DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES))) {
            while (true) {
                Frame frame = waiting.poll();
                if (frame == null) {
                    out.flush();
                    frame = waiting.take();
                }
                out.writeByte(frame.kind.code);
                out.writeLong(frame.id);
                out.writeLong(frame.sum);
                out.writeInt(frame.bytes.length);
                out.write(frame.bytes);
            }
        } catch (IOException over) {
            close();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }
}
