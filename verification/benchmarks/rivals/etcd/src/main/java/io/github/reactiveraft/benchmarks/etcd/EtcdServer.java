package io.github.reactiveraft.benchmarks.etcd;

import io.github.reactiveraft.benchmarks.system.MemberSpec;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts a server as a child process, which also ends if this process is killed. */
final class EtcdServer {

    /**
     * A shell that starts the server and kills it when its own standard input ends, as it does when this process ends.
     */
    private static final String GUARD = "\"$@\" & server=$!; read -r end; kill -9 $server";

    private static final String MISSING =
            "there is no program etcd on the path: on Debian, apt-get install etcd-server";
    private static final int CONNECT_MILLIS = 100;
    private static final int MAX_ATTEMPTS = 200;

    private EtcdServer() {}

    /** Starts the server and waits until it listens. It serves requests only once a majority runs. */
    static void start(MemberSpec member) throws IOException, InterruptedException {
        if (!isInstalled()) {
            throw new IllegalStateException(MISSING);
        }
        List<String> words = new ArrayList<>(List.of("sh", "-c", GUARD, "sh"));
        words.addAll(EtcdCommand.of(member));
        File log = member.directory().resolve("etcd.log").toFile();
        Process guard = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                .start();
        awaitListening(guard, member.address(), log);
    }

    static boolean isInstalled() {
        try {
            new ProcessBuilder("etcd", "--version")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void awaitListening(Process guard, String address, File log)
            throws IOException, InterruptedException {
        int colon = address.lastIndexOf(':');
        InetSocketAddress socketAddress =
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try (Socket socket = new Socket()) {
                socket.connect(socketAddress, CONNECT_MILLIS);
                return;
            } catch (IOException e) {
                if (guard.waitFor(CONNECT_MILLIS, TimeUnit.MILLISECONDS)) {
                    break;
                }
            }
        }
        throw new IOException("etcd does not listen at " + address + "; its log is " + log);
    }
}
