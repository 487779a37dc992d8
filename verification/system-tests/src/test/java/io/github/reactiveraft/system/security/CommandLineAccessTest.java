package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The raft command is let in, or told why not. */
class CommandLineAccessTest extends SecuredFixture {

    private String address = "";

    /** The exit code, and what was said about a failure. */
    private String raft(String line) {
        StringWriter err = new StringWriter();
        String[] arguments = Stream.of((line + " --cluster tally --seeds " + address).split(" "))
                .map(word -> word.startsWith("./") ? guide.file(word).toString() : word)
                .toArray(String[]::new);
        int exitCode = new CommandLine(RaftApp.class)
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return exitCode + " " + err;
    }

    @Test
    void eachRefusalHasItsSentence() throws IOException {
        guide.run("""
    new_ca other; client other stranger; client ca1 former; mkdir none
    for n in stranger former none; do cp ca1.pem $n/ca.pem; done
    printf '\\357\\273\\277%s\\r\\n' $(cat reader.token) > windows.token
    """);
        guide.expire("former", Instant.parse("2021-01-01T00:00:00Z"));
        address = alone(listening()
                        .tls(guide.tls("n1"))
                        .tokens(Authenticator.of(Map.of("reader", guide.token())))
                        .authorizer((caller, access) -> access == Authorizer.Access.READ
                                || caller.name().equals("admin")))
                .address();

        assertThat(raft("members --prefer n1 --tls ./admin")).isEqualTo("0 ");
        assertThat(raft("members --tls ./none --token-file ./windows.token")).isEqualTo("0 ");
        assertThat(raft("members --prefer --tls ./none --token-file ./reader.token"))
                .startsWith("4 ")
                .contains("'reader' has no ADMIN access");
        assertThat(raft("members --tls ./none")).startsWith("4 ").contains("a certificate or a token");
        assertThat(raft("members --tls ./stranger")).startsWith("4 ").contains("is not trusted");
        assertThat(raft("members --tls ./former")).startsWith("4 ").contains("is not valid now");
        assertThat(raft("members")).startsWith("4 ").contains("connect with TLS");
        assertThat(raft("members --token-file ./reader.token")).startsWith("2 ").contains("add --tls");
        assertThat(raft("members --tls ./missing")).startsWith("2 ").contains("ca.pem");
    }
}
