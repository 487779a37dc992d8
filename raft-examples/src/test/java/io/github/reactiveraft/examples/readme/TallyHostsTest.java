package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.util.Map;
import reactor.test.StepVerifier;

// snippet: hosts
class TallyHostsTest {

    @Seeds(2)
    void groupSurvivesItsHosts(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("tally", group -> new Tally()), spec -> spec.newcomers(1));
        StepVerifier.create(hosts.createGroup(GroupSpec.of("a", "tally"))).verifyComplete();
        RaftClient<Long, String, Long> tally = hosts.group("a", new Tally());
        StepVerifier.create(tally.submit(5L)).expectNext(5L).verifyComplete();

        hosts.wipe("h1");
        hosts.restart("h1");
        StepVerifier.create(hosts.add("h4")).expectNextCount(1).verifyComplete();

        hosts.partition("h2");
        StepVerifier.create(tally.submit(2L)).expectNext(7L).verifyComplete();
    }
}
// end
