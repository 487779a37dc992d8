package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The settings of media drivers and channels, for members and clients. */
final class Drivers {

    /** The default of 128 KiB would limit the bytes that are under way. */
    private static final int SOCKET_BYTES = 4 * 1024 * 1024;

    private Drivers() {}

    /**
     * The directory of a driver. The harness sets the start of the name with {@code aeron.dir}, and deletes all of them
     * at its end, which a killed process could not do.
     */
    static String directory(String name) {
        return CommonContext.getAeronDirectoryName() + "-" + name;
    }

    /** A driver that replaces what a killed one has left in the directory. */
    static MediaDriver.Context driver(String directory) throws IOException {
        try (DatagramChannel probe = DatagramChannel.open()) {
            // The kernel may grant less, and Aeron refuses a window that is larger than the buffer.
            int receiving = probe.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BYTES)
                    .getOption(StandardSocketOptions.SO_RCVBUF);
            int sending = probe.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BYTES)
                    .getOption(StandardSocketOptions.SO_SNDBUF);
            return new MediaDriver.Context()
                    .aeronDirectoryName(directory)
                    .dirDeleteOnStart(true)
                    .socketRcvbufLength(receiving)
                    .socketSndbufLength(sending)
                    .initialWindowLength(receiving)
                    .errorHandler(Drivers::report);
        }
    }

    /** A client for the thread that also runs this driver. */
    static Aeron.Context client(MediaDriver driver) {
        return new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .useConductorAgentInvoker(true)
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE)
                .clientLock(NoOpLock.INSTANCE)
                .errorHandler(Drivers::report);
    }

    /** A channel for commands or answers: the loopback interface carries the largest datagrams in one piece. */
    static String wideChannel(String host) {
        return "aeron:udp?mtu=65504|term-length=16m|interface=" + host;
    }

    /** Prints an error, which Aeron would only keep in its own files. */
    static void report(Throwable error) {
        System.getLogger("aeron").log(System.Logger.Level.WARNING, "Aeron reports an error", error);
    }
}
