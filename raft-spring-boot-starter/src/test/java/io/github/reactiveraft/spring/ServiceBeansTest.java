package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ServiceBeansTest extends ApplicationFixture {

    record ServiceUser(ServiceClient client) {}

    static class IncompatibleStock {
        @Bean
        Service next() {
            return Service.named("stock")
                    .table(Table.of("counts", String.class, String.class))
                    .build();
        }
    }

    @Test
    void remoteClientNeedsOnlyTheNameOfTheService() {
        ApplicationContext member = start(node(1, 1), Stock.class);
        ApplicationContext remote = start("raft.service=stock raft.seeds=" + address(1));

        assertThat(add(member)).isEqualTo(1);
        assertThat(add(remote)).isEqualTo(2);
        assertThat(remote.getBeanNamesForType(Recipes.class)).isEmpty();
    }

    @Test
    void childContextSharesTheService() {
        var parent = start(node(1, 1), Stock.class);

        ApplicationContext child = startChild(parent, node(1, 1));

        assertThat(child.getBean(ServiceClient.class)).isSameAs(parent.getBean(ServiceClient.class));
    }

    @Test
    void applicationWithoutAServiceGetsNoneOfItsBeans() {
        ApplicationContext application = start("raft.seeds=" + address(1));

        assertThat(application.getBeanDefinitionNames())
                .contains("raftRecipes")
                .doesNotContain("raftServiceClient", "raftProblemAdvice", "raftRequestConverter", "raftRequestDecoder");
    }

    @Test
    void webPartsCanBeSwitchedOff() {
        ApplicationContext application =
                start("raft.service=stock raft.web.problem-details=false raft.web.request-bodies=false raft.seeds="
                        + address(1));

        assertThat(application.getBeanDefinitionNames())
                .contains("raftServerSentEvents")
                .doesNotContain("raftProblemAdvice", "raftRequestConverter", "raftRequestDecoder");
    }

    @Test
    void mistakesAreNamed(CapturedOutput output) {
        String node = node(1, 1);

        assertThat(report(output, node, Stock.class, IncompatibleStock.class))
                .contains("[service, next]", "raft.hosting.enabled=true", "restart all members");
        assertThat(report(output, node, Stock.class, Total.class)).contains("[service, total]");
        assertThat(report(output, node + " raft.service=stock")).contains("there is no Service bean");
        assertThat(report(output, node + " raft.service=stock", Total.class)).contains("another state machine");
        assertThat(report(output, node + " raft.service=shop", Stock.class)).contains("is the service 'stock'");
        assertThat(report(output, "raft.seeds=" + address(1), ServiceUser.class))
                .contains("set raft.service");
    }

    @Test
    void incompatibleReleaseFailsToStartAndLeavesTheData(CapturedOutput output) {
        try (var first = start(node(1, 1), Stock.class)) {
            add(first);
        }

        assertThat(report(output, node(1, 1), IncompatibleStock.class))
                .contains("cannot work with the cluster's data", "table counts");

        assertThat(add(start(node(1, 1), Stock.class))).isEqualTo(2);
    }

    @Test
    void serviceOnDiskRestartsFromItsSnapshot() {
        String node = node(1, 1) + " raft.store=rocksdb";
        try (var first = start(node, Stock.class)) {
            add(first);
            takeSnapshotOfFiles(first);
            add(first);
        }

        assertThat(add(start(node, Stock.class))).isEqualTo(3);
    }

    @Test
    void recipesOnDiskRestartFromTheirSnapshot() {
        String node = node(1, 1) + " raft.store=rocksdb raft.recipes.quota=20GB";
        try (var first = start(node)) {
            first.getBean(Recipes.class).counter("visits").add(42).block(LIMIT);
            takeSnapshotOfFiles(first);
        }

        assertThat(start(node).getBean(Recipes.class).counter("visits").get().block(LIMIT))
                .isEqualTo(42);
    }

    private void takeSnapshotOfFiles(ApplicationContext application) {
        var node = nodeOf(application);
        node.admin().takeSnapshot(node.id()).block(LIMIT);
        assertThat(directory.resolve("n1")).isDirectoryContaining("glob:**/content-*.data");
    }

    private static int add(ApplicationContext application) {
        return requireNonNull(application
                .getBean(ServiceClient.class)
                .submit(new Stock.Add("tea", 1, 1))
                .block(LIMIT));
    }

    /** What Spring Boot says below its headline. */
    private String report(CapturedOutput output, String properties, Class<?>... beans) {
        int before = output.length();
        assertThatThrownBy(() -> start(properties + " logging.level.root=error", beans))
                .isInstanceOf(RuntimeException.class);
        String all = output.getAll().substring(before);
        assertThat(all).contains("APPLICATION FAILED TO START");
        return all.substring(all.indexOf("APPLICATION FAILED TO START"));
    }
}
