package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.RecipeName;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import picocli.CommandLine;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A server with tokens and roles, and clients of the recipes. */
@Tag("slow")
class RolesTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final String address = "127.0.0.1:" + FreePorts.find(1).get(0);
    private final Deque<Mono<Void>> closing = new ArrayDeque<>();

    @TempDir
    private Path directory = Path.of("");

    static NodeCommand.Service startSecured(Path directory, String address, boolean isHosting, String... more)
            throws IOException {
        Process openssl = new ProcessBuilder("sh", "-c", """
                        command -v openssl || exit 99
                        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=n1 \
                            -addext subjectAltName=URI:urn:raft:recipes:n1 -keyout key.pem -out ca.pem
                        cat key.pem ca.pem > both.pem
                        mkdir tokens
                        for n in root billing viewer; do openssl rand -hex 32 > tokens/$n.token; done
                        printf 'billing write billing/\\nviewer read\\n' > roles
                        """)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeTrue(openssl.onExit().join().exitValue() != 99, "OpenSSL is not installed");
        assertThat(openssl.exitValue()).as(output).isZero();
        Stream<String> files = Stream.of("data=data", "cert=both.pem", "cacert=ca.pem", "tokens=tokens", "roles=roles")
                .map(option -> "--" + option.replace("=", "=" + directory + "/"));
        Stream<String> others = Stream.of(
                "--id=n1",
                "--listen=" + address,
                "--peers=n1=" + address,
                "--http=127.0.0.1:0",
                "--hosting=" + isHosting,
                // A host creates its group after the start, and the first call has to outlast that.
                "--timeout=" + LIMIT.toSeconds() + "s",
                "--admin=nobody, root");
        return await(CommandLine.populateCommand(
                        new NodeCommand(),
                        Stream.concat(Stream.concat(files, others), Stream.of(more))
                                .toArray(String[]::new))
                .start());
    }

    private void start(boolean isHosting) throws IOException {
        var service = startSecured(directory, address, isHosting);
        closing.push(service.close());
        await(service.host()
                .group(RecipeGroups.NAME, new RecipeMachine())
                .admin()
                .commandVersions()
                .repeat()
                .filter(now -> now.inForce() > 1)
                .next());
    }

    @AfterEach
    void stop() {
        closing.forEach(close -> close.block(LIMIT));
    }

    private static <T> T await(Mono<T> result) {
        return result.blockOptional(LIMIT).orElseThrow();
    }

    private <C, Q, R> RSocketRaftClient<C, Q, R> as(String name, RSocketRaftClient<C, Q, R> client) throws IOException {
        return client.seeds(address)
                .tls(Tls.trusting(directory.resolve("ca.pem")))
                .token(Files.readString(directory.resolve("tokens/" + name + ".token"))
                        .strip());
    }

    private RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> connect(String name) throws IOException {
        var client = await(
                as(name, RSocketRaftClient.of(new RecipeMachine(), "recipes")).connect());
        closing.push(client.close());
        return client;
    }

    private HostClient hosts(String name) throws IOException {
        HostClient client = await(as(name, RSocketRaftClient.ofHosts("recipes")).connectToHosts());
        closing.push(client.close());
        return client;
    }

    private Recipes recipes(String name) throws IOException {
        Recipes recipes = Recipes.over(connect(name), LIMIT);
        closing.push(recipes.close());
        return recipes;
    }

    private static void isDenied(Publisher<?> call, String why) {
        assertThatThrownBy(() -> Flux.from(call).blockLast(LIMIT))
                .isInstanceOf(RaftException.Denied.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachClientGetsItsRoleForItsNamesOnly(boolean isHosting) throws IOException {
        start(isHosting);
        Recipes billing = recipes("billing");
        Recipes viewer = recipes("viewer");
        RecipeName lock = RecipeName.of("lock", "billing/run");

        Lease lease = await(billing.lock(lock.name()).acquire());
        isDenied(billing.lock("shop/run").acquire(), "no WRITE access to 'shop/run'");
        isDenied(billing.map("shop/prices", Codec.utf8()).get("a"), "no READ access to 'shop/prices'");
        isDenied(billing.map("shop/prices", Codec.utf8()).watch(), "no READ access");
        isDenied(connect("billing").watch("map/shop/prices", 1), "no READ access");
        isDenied(connect("billing").watch(1), "without a prefix");
        isDenied(billing.admin().names(""), "without a prefix");
        isDenied(billing.admin().revoke(lock), "no ADMIN access");
        isDenied(connect("billing").admin().takeBackup(), "no ADMIN access");
        isDenied(connect("billing").admin().unsafeLocalBackup(NodeId.of("n1")), "no ADMIN access");
        await(billing.map("billing/rates", Codec.utf8()).put("a", "1"));

        assertThat(await(viewer.map("billing/rates", Codec.utf8()).get("a")).value())
                .isEqualTo("1");
        await(billing.map("billing/rates", Codec.utf8()).put("b", "2", Duration.ofHours(1)));
        assertThat(await(viewer.map("billing/rates", Codec.utf8()).entries().count()))
                .isEqualTo(2);
        assertThat(await(viewer.admin().claims(lock)).holderCount()).isOne();
        isDenied(viewer.map("billing/rates", Codec.utf8()).put("a", "2"), "no WRITE access");
        isDenied(viewer.lock(lock.name()).acquire(), "no WRITE access");

        assertThat(await(recipes("root").admin().revoke(lock)).leaseCount()).isOne();
        lease.lost().block(LIMIT);
    }

    @Test
    void onlyAdministratorsChangeTheCatalogAndRolesApplyInEveryGroup() throws IOException {
        start(true);
        GroupSpec other = GroupSpec.of("other", RecipeGroups.NAME).withReplicas(1);
        HostClient billing = hosts("billing");

        isDenied(billing.admin().createGroup(other), "no ADMIN access");
        isDenied(billing.admin().deleteGroup(RecipeGroups.NAME), "no ADMIN access");
        isDenied(hosts("viewer").admin().pauseBalancing(), "no ADMIN access");
        hosts("root").admin().createGroup(other).block(LIMIT);

        Recipes inOther = Recipes.over(billing.group("other", new RecipeMachine()), LIMIT);
        closing.push(inOther.close());
        isDenied(inOther.counter("shop/count").add(1), "no WRITE access to 'shop/count'");
        assertThat(await(inOther.counter("billing/count").add(1))).isOne();
    }

    @Test
    void aTransactionNeedsTheRoleForEachOfItsMaps() throws IOException {
        start(false);
        Recipes billing = recipes("billing");
        var own = billing.map("billing/rates", Codec.utf8());
        var other = billing.map("shop/prices", Codec.utf8());
        Lease lease = await(billing.lock("billing/run").acquire());

        isDenied(billing.transaction().put(own, "a", "").remove(other, "a").commit(), "access to 'shop/prices'");
        isDenied(billing.transaction().ifAbsent(other, "a").put(own, "a", "").commit(), "access to 'shop/prices'");
        isDenied(other.size(), "no READ access");
        isDenied(other.page(1), "no READ access");
        isDenied(other.cache(), "no READ access");
        await(billing.transaction().ifHeld(lease).putEphemeral(own, "b", "").commit());

        assertThat(await(recipes("viewer").map("billing/rates", Codec.utf8()).page(9))
                        .entries())
                .containsOnlyKeys("b");
    }

    @Test
    void connectedClientsAreShutOutWithoutARestart() throws IOException {
        start(true);
        Recipes billing = recipes("billing");
        Recipes viewer = recipes("viewer");
        await(billing.counter("billing/count").add(1));
        await(viewer.counter("billing/count").get());

        Files.writeString(directory.resolve("roles"), "billing none\n* read");
        Files.delete(directory.resolve("tokens/viewer.token"));

        isDenied(
                billing.counter("billing/count")
                        .get()
                        .delayElement(Duration.ofMillis(50))
                        .repeat(),
                "no READ access");
        isDenied(
                viewer.counter("billing/count")
                        .get()
                        .delayElement(Duration.ofMillis(50))
                        .repeat(),
                "token");
    }
}
