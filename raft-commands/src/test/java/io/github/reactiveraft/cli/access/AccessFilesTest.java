package io.github.reactiveraft.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.Authorizer.Access;
import io.github.reactiveraft.transport.rsocket.Caller;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessFilesTest {

    private static final String ALICE = "a".repeat(32);
    private static final String BOB = "b".repeat(32);

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void prepare() throws IOException {
        Files.createDirectory(directory.resolve("tokens"));
        write("tokens/alice.token", ALICE);
        write("tokens/bob.token", BOB);
        write("roles", "* write");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    /** A command of this service is the name that it changes. */
    private AccessFiles open(String... admins) {
        return new AccessFiles(
                directory.resolve("tokens"),
                directory.resolve("roles"),
                List.of(admins),
                request -> List.of(request.command()
                        .map(name -> new RequiredRole(Role.WRITE, Codec.utf8().decode(name)))
                        .orElse(RequiredRole.of(request))));
    }

    private static boolean mayWrite(AccessFiles files, String client, String name) {
        return files.refusal(
                        new Caller(client, null),
                        Authorizer.Request.ofCommand(
                                ByteBuffer.wrap(Codec.utf8().encode(name))))
                .isEmpty();
    }

    private static List<Access> access(AccessFiles files, String client) {
        return Stream.of(Access.values())
                .filter(access -> files.allows(new Caller(client, null), access))
                .toList();
    }

    private static void settle(AccessFiles files) {
        files.reload();
        files.reload();
    }

    @Test
    void eachRoleIncludesThoseBelowAndOwnLinesComeFirst() throws IOException {
        write("roles", "# Who may do what\n\nroot Admin\n\"Jane Doe\"\twrite # on call\nthief none\n* read");

        AccessFiles files = open("operator", "thief");

        assertThat(access(files, "root")).containsExactly(Access.values());
        assertThat(access(files, "operator")).containsExactly(Access.values());
        assertThat(access(files, "Jane Doe")).containsExactly(Access.READ, Access.WRITE);
        assertThat(access(files, "stranger")).containsExactly(Access.READ);
        assertThat(access(files, "thief")).isEmpty();
    }

    @Test
    void prefixAllowsNoOtherNameAndNothingThatCoversAll() throws IOException {
        write("roles", "alice admin billing/, shop/");

        AccessFiles files = open();

        assertThat(mayWrite(files, "alice", "billing/run")).isTrue();
        assertThat(mayWrite(files, "alice", "shop/")).isTrue();
        assertThat(mayWrite(files, "alice", "old/billing/run")).isFalse();
        assertThat(files.refusal(new Caller("alice", null), Authorizer.Request.ofAllChanges()))
                .isPresent();
        assertThat(access(files, "alice")).doesNotContain(Access.ADMIN);
        assertThat(access(files, "bob")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void filesAreReadInEveryEncoding(Charset charset) throws IOException {
        for (String mark : List.of("", "\uFEFF")) {
            Files.writeString(directory.resolve("tokens/bob.token"), mark + BOB + " \r\n\r\n", charset);
            Files.writeString(directory.resolve("roles"), mark + "bob\u00A0write grün\r\n", charset);

            AccessFiles files = open();

            assertThat(files.authenticate(BOB)).contains("bob");
            assertThat(mayWrite(files, "bob", "grün")).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bob",
                "bob writer",
                "bob: write",
                "bob = write",
                "bob read,write",
                "bob write a/*",
                "bob write 'a'",
                "\"bob write",
                "bob none a/",
                "; bob admin",
                ";bob admin",
                ",bob,admin",
                "bob write a/ ; only these",
                "bob write a/ // only these",
                "bob write a/ -- only these",
                "bob write a/ (only these)",
                "bob write a/# only these",
                "bob write #general",
                "bob write a/ #general",
                "bob write \"\"",
                "bob write \" \"",
                "bob write a/ *",
                "bob write ${PREFIX}",
                "bob write a/ !a/secret",
                "bob write a/ -a/secret",
                "bob write a/ except a/secret",
                "bob read a/, thief none",
                "* none",
                "bob write \uFFFD",
                "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb bob"
            })
    void unclearLineIsRefusedWithItsNumber(String line) throws IOException {
        write("roles", "* read\n" + line);

        assertThatThrownBy(this::open)
                .isInstanceOf(StartFailure.class)
                .hasMessageStartingWith(directory.resolve("roles") + ", line 2: ")
                .hasMessageNotContaining(BOB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "secret", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", "\u0001\u0002\0\0binary and long enough"})
    void unusableTokenIsNamedByItsFileOnly(String token) throws IOException {
        write("tokens/bob.token", token);

        assertThatThrownBy(this::open)
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("bob.token")
                .hasMessageNotContainingAny("secret", ALICE);
    }

    @Test
    void quotesAllowAnyPrefix() throws IOException {
        write("roles", "#Teams\nbob@example.com write \"#general\" \"admin\" /jobs/a-1 app:x_ # on call");

        AccessFiles files = open();

        assertThat(List.of("#general", "admin/1", "/jobs/a-1", "app:x_1"))
                .allMatch(name -> mayWrite(files, "bob@example.com", name));
        assertThat(mayWrite(files, "bob@example.com", "on call")).isFalse();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void filesThatMacOsAndEmacsPutBesideATokenAreNoTokens() throws IOException {
        Files.write(directory.resolve("tokens/._bob.token"), new byte[] {0, 5, 22, 7, 0, 2, 0, 0});
        Files.createSymbolicLink(directory.resolve("tokens/.#bob.token"), Path.of("root@host.4711"));

        assertThat(open().authenticate(BOB)).contains("bob");
    }

    @Test
    void emptyFileNameIsNamedAsTheCause() {
        assertThatThrownBy(() -> new AccessFiles(null, Path.of(""), List.of(), null))
                .hasMessageContaining("name is empty");
    }

    @Test
    void halfWrittenFileIsNotUsed() throws IOException {
        write("roles", "alice write billing/");
        AccessFiles files = open();

        write("roles", "alice write");
        files.reload();
        assertThat(mayWrite(files, "alice", "shop/")).isFalse();

        write("roles", "alice write shop/");
        settle(files);
        assertThat(mayWrite(files, "alice", "shop/")).isTrue();
        assertThat(mayWrite(files, "alice", "billing/")).isFalse();
    }

    @Test
    void badFilesDoNotKeepAClientFromBeingShutOut() throws IOException {
        AccessFiles files = open();

        write("roles", "nonsense");
        write("tokens/carol.token", "short");
        Files.delete(directory.resolve("tokens/bob.token"));
        settle(files);

        assertThat(files.authenticate(BOB)).isEmpty();
        assertThat(files.authenticate(ALICE)).contains("alice");
        assertThat(mayWrite(files, "alice", "anything")).isTrue();
        assertThat(files.hasReloadFailed()).isTrue();

        write("roles", "* read");
        Files.delete(directory.resolve("tokens/carol.token"));
        Files.delete(directory.resolve("tokens/alice.token"));
        settle(files);

        assertThat(files.authenticate(ALICE)).isEmpty();
        assertThat(files.hasReloadFailed()).isFalse();
    }
}
