package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.Peers;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostResolverTest {

    private static final InetSocketAddress HOST = InetSocketAddress.createUnresolved("member.test", 7001);

    private final Queue<Runnable> lookups = new ArrayDeque<>();
    private final AtomicInteger lookupCount = new AtomicInteger();
    private final EventLoops loops = EventLoops.own("names-test", 1);
    private List<String> hosts = List.of("10.0.0.1", "10.0.0.2");
    private @Nullable Error broken;
    private final HostResolver names = new HostResolver(this::find, lookups::add);

    @AfterEach
    void close() {
        names.close();
        loops.disposeLater().block(Peers.SOON);
    }

    private InetAddress[] find(String host) throws UnknownHostException {
        lookupCount.incrementAndGet();
        if (broken != null) {
            throw broken;
        }
        if (hosts.isEmpty()) {
            throw new UnknownHostException(host);
        }
        InetAddress[] found = new InetAddress[hosts.size()];
        for (int i = 0; i < found.length; i++) {
            found[i] = InetAddress.getByName(hosts.get(i));
        }
        return found;
    }

    private Future<List<InetSocketAddress>> ask() {
        return names.getResolver(loops.first()).resolveAll(HOST);
    }

    private List<String> answer(Future<List<InetSocketAddress>> asked) {
        lookups.remove().run();
        return addresses(asked);
    }

    private static List<String> addresses(Future<List<InetSocketAddress>> asked) {
        return asked.awaitUninterruptibly().getNow().stream()
                .map(address -> address.getAddress().getHostAddress())
                .toList();
    }

    @Test
    void newAddressOfAHostIsFound() {
        assertThat(answer(ask())).containsExactly("10.0.0.1", "10.0.0.2");

        hosts = List.of("10.0.0.3");

        assertThat(answer(ask())).containsExactly("10.0.0.3");
    }

    @Test
    void failedLookupDoesNotPreventLaterOnes() {
        broken = new NoClassDefFoundError("a name service");
        Future<List<InetSocketAddress>> first = ask();
        lookups.remove().run();
        assertThat(first.awaitUninterruptibly().cause()).isSameAs(broken);

        broken = null;

        assertThat(answer(ask())).containsExactly("10.0.0.1", "10.0.0.2");
    }

    @Test
    void failedAddressComesLast() {
        names.tryNextAddress();

        assertThat(answer(ask())).containsExactly("10.0.0.2", "10.0.0.1");
    }

    @Test
    void formerAddressesAreUsedWhileNoNameServerAnswers() {
        answer(ask());

        List<String> withoutAnyAnswer = addresses(ask());
        hosts = List.of();

        assertThat(withoutAnyAnswer).containsExactly("10.0.0.1", "10.0.0.2");
        assertThat(answer(ask())).containsExactly("10.0.0.1", "10.0.0.2");
    }

    @Test
    void concurrentCallersShareOneLookup() {
        Future<List<InetSocketAddress>> first = ask();
        Future<List<InetSocketAddress>> second = ask();

        assertThat(answer(first)).isEqualTo(addresses(second));
        assertThat(lookupCount).hasValue(1);
    }

    @Test
    void unknownHostIsAnError() {
        hosts = List.of();
        Future<List<InetSocketAddress>> asked = ask();

        lookups.remove().run();

        assertThat(asked.awaitUninterruptibly().cause()).isInstanceOf(UnknownHostException.class);
        assertThat(lookups).isEmpty();
    }
}
