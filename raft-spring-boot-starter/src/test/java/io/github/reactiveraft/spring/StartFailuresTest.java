package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.recipes.Recipes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class StartFailuresTest extends ApplicationFixture {

    record WrongTypes(RaftClient<String, String, Long> client) {}

    record RecipesUser(Recipes recipes) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            other=1                                   | Neither raft.directory nor raft.seeds is set
            NODE raft.node=                           | raft.node is empty
            raft.directory=${test.dir} raft.members=n1=ADDRESS | the application has raft.members
            raft.directory=${test.dir} raft.seeds=${UNSET:} | the application has raft.seeds
            raft.directory=${test.dir} spring.main.cloud-platform=kubernetes | would run a cluster of its own
            NODE raft.node=n9                         | raft.members does not have this node, n9
            NODE raft.node=a/b                        | raft.node is not valid
            NODE raft.cluster=a/b                     | raft.cluster is not valid
            NODE raft.members=ADDRESS                 | write name=host:port
            NODE raft.members=n1=127.0.0.1            | raft.members is not valid: '127.0.0.1' has no port
            NODE raft.members=n1=ADDRESS,n2=ADDRESS   | Two members share an address
            NODE raft.listen=7001                     | raft.listen is not valid
            NODE raft.directory=                      | raft.directory is not set
            NODE raft.directory=${test.dir}/${unset}      | has an unresolved placeholder
            NODE raft.seeds=ADDRESS                   | are for a remote client
            NODE raft.max-feature-level=-1            | raft.max-feature-level is not valid
            NODE raft.timing.heartbeat=1s             | raft.timing is not valid
            NODE raft.watchBytes=lots                 | raft.watch-bytes is not valid
            NODE raft.watch-byte=1                    | [raft.watch-byte] were left unbound
            NODE raft.members=n1=ADDRESS,${UNSET:},n3=a:1 | is no member
            NODE raft.join[0]=true                    | [raft.join[0]] were left unbound
            NODE raft.forwarding=false                | The recipes need raft.forwarding
            raft.seeds=ADDRESS raft.pending-count=0   | raft.pending-count is not valid
            NODE raft.recipes.session-timeout=0       | raft.recipes.session-timeout is not valid
            NODE raft.ssl.bundle=missing              | raft.ssl.bundle is not valid
            NODE raft.ssl.bundel=typo                 | [raft.ssl.bundel] were left unbound
            NODE raft.tokens.a=s3cret                 | raft.tokens is not valid
            NODE raft.tokens.a=${A_TOKEN_THAT_IS_UNSET} | raft.tokens.a has an unresolved placeholder
            NODE raft.tokens.a=s3cret-s3cret-s3cret   | protect nothing without TLS
            NODE raft.directory=classpath:data        | no directory of a file system
            NODE raft.directory=file://volume/data    | a URL with a host
            NODE raft.directory=~other/data           | Only a shell would understand
            NODE raft.directory=$HOME/data            | Only a shell would understand
            NODE raft.directory="data"                | Only a shell would understand
            NODE raft.timing.electionTimeoutMax=2     | raft.timing is not valid
            NODE raft.recipes.session-timeout=30      | raft.recipes.session-timeout is not valid
            NODE raft.recipes.quota=512               | raft.recipes.quota is not valid
            raft.seeds=ADDRESS raft.recipes.quota=1GB | are for a node
            NODE raft.enabled=ture                    | raft.enabled is not valid
            raft.seeds=http://ADDRESS                 | nodes speak RSocket over TCP
            raft.seeds=${SEEDS_THAT_ARE_UNSET}        | has an unresolved placeholder
            raft.seeds=127.0.0.1                      | raft.seeds is not valid
            raft.seeds=ADDRESS raft.join=true         | are for a node
            raft.seeds=ADDRESS raft.strict-bootstrap=true | are for a node
            raft.seeds=ADDRESS raft.token=s3cret      | Anybody on the way could read raft.token
            """)
    void wrongPropertiesAreNamed(String properties, String expected, CapturedOutput output) {
        assertThat(report(
                        output,
                        properties.replace("NODE", node(1, 1)).replace("ADDRESS", address(1)),
                        GrowthTest.OnAFreePort.class))
                .contains(expected);
        assertThat(output.getAll()).doesNotContain("s3cret");
    }

    @Test
    void whatMayBeMeantOtherwiseGetsAWarningAndStarts(CapturedOutput output) {
        start(node(1, 1) + " raft.patience=10 raft.timeout=10 raft.strict-bootstrap");

        assertThat(output.getAll())
                .contains(
                        "raft.patience=10 has no unit, and is read as milliseconds",
                        "raft.timeout is ignored, because raft.patience is set",
                        "raft.strict-bootstrap has no value");
    }

    @Test
    void wrongBeansAreNamed(CapturedOutput output) {
        assertThat(report(output, node(1, 1), Total.class, BeansTest.Factory.class))
                .contains("[total, machine]");
        assertThat(report(output, node(1, 1), BeansTest.OnlyCodecs.class)).contains("has only Codecs");
        assertThat(report(output, node(1, 1), Total.class, RecipesUser.class))
                .contains("raft.hosting.enabled=true", "restart all members", "set raft.recipes.seeds");
        assertThat(report(output, node(1, 1), Total.class, WrongTypes.class)).contains("WrongTypes required a bean");
        assertThat(report(output, node(1, 1), BeansTest.Factory.class, WrongTypes.class))
                .contains("WrongTypes required a bean");
    }

    @Test
    void aDirectoryIsRefusedWithoutItsMachine(CapturedOutput output) {
        start(node(1, 1), Total.class).close();

        assertThat(report(output, node(1, 1))).contains("recipes", directory.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", HostingTest.HOSTING})
    void aMemberThatHasLostItsNameDoesNotRunAlone(String mode, CapturedOutput output) {
        try (var other = start(node(2, 2) + mode, Total.class);
                var member = start(node(1, 2) + mode, Total.class)) {
            List.of(other, member).forEach(HostingTest::awaitReady);
        }

        assertThat(report(output, "raft.directory=${test.dir}/n1" + mode, Total.class, GrowthTest.OnAFreePort.class))
                .contains("raft.node is not set", "[n1, n2]");
    }

    @Test
    void aBusyPortIsNamed(CapturedOutput output) {
        start(node(1, 1));

        assertThat(report(output, node(1, 1) + " raft.directory=${test.dir}/other"))
                .contains(address(1));
    }

    private String report(CapturedOutput output, String properties, Class<?>... beans) {
        int before = output.length();
        assertThatThrownBy(() -> start(properties + " logging.level.root=error", beans))
                .isInstanceOf(RuntimeException.class);
        String report = output.getAll().substring(before);
        assertThat(report).contains("APPLICATION FAILED TO START").doesNotContain("\tat ");
        return report;
    }
}
