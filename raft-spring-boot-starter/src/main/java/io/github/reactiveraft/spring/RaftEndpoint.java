package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.RaftHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

/**
 * The Actuator endpoint {@code /actuator/raft}, which reports every member's status and any problems. It works without
 * a leader, and changes nothing.
 */
@Endpoint(id = "raft")
public final class RaftEndpoint {

    /** The cluster, and on a member the node. */
    private final Map<String, Object> names = new LinkedHashMap<>();
    /** A {@link RaftClient} or a {@link HostClient}. */
    private final Object client;

    RaftEndpoint(RaftProperties properties, StateMachineBeanFinder machine, BeanFactory beans) {
        Optional<Member> member = Member.of(beans);
        names.put("cluster", member.map(Member::cluster).orElseGet(() -> properties.clusterOf(machine)));
        member.ifPresent(own -> names.put("node", own.host().id().value()));
        this.client = beans.getBean(RaftAutoConfiguration.CLIENT);
    }

    /**
     * Returns the status of all members and a diagnosis; for a cluster of hosts, it returns the hosts and groups. If
     * the cluster cannot be queried, the result has a field {@code problem} with the error message instead.
     */
    @ReadOperation
    public Mono<Map<String, Object>> raft() {
        return ask().onErrorResume(RaftException.class, failure -> {
            Map<String, Object> answer = new LinkedHashMap<>(names);
            answer.put("problem", String.valueOf(failure.getMessage()));
            return Mono.just(answer);
        });
    }

    private Mono<Map<String, Object>> ask() {
        if (client instanceof RaftHost host) {
            return Mono.fromSupplier(host::placement).map(this::describeHosts);
        }
        if (client instanceof HostClient hosts) {
            return hosts.admin().placement().map(this::describeHosts);
        }
        var admin = ((RaftClient<?, ?, ?>) client).admin();
        return Mono.zip(admin.diagnose(), admin.memberStatuses(), this::describe);
    }

    private Map<String, Object> describeHosts(Placement now) {
        Map<String, Object> answer = new LinkedHashMap<>(names);
        answer.put("balanced", now.isBalanced());
        answer.put("problems", now.problems());
        answer.put("zoneAdvice", now.zoneAdvice());
        answer.put(
                "hosts", now.hosts().values().stream().map(RaftEndpoint::host).toList());
        answer.put(
                "groups",
                now.groups().values().stream().map(RaftEndpoint::group).toList());
        return answer;
    }

    private static Map<String, Object> host(HostStatus host) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("node", host.id().value());
        fields.put("address", host.address());
        fields.put("zone", host.zone());
        fields.put("reachable", host.isUp());
        fields.put("draining", host.isDraining());
        return fields;
    }

    private static Map<String, Object> group(GroupStatus group) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", group.id().name());
        group.leader().leader().ifPresent(leader -> fields.put("leader", leader.value()));
        fields.put("hosts", group.hosts().stream().map(NodeId::value).toList());
        fields.put("ready", group.readyHosts().stream().map(NodeId::value).toList());
        return fields;
    }

    private Map<String, Object> describe(Diagnosis diagnosis, List<MemberStatus> members) {
        Map<String, Object> answer = new LinkedHashMap<>(names);
        answer.put("cause", diagnosis.cause());
        answer.put("diagnosis", diagnosis.sentence());
        answer.put("members", members.stream().map(RaftEndpoint::member).toList());
        return answer;
    }

    private static Map<String, Object> member(MemberStatus member) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("node", member.node().value());
        fields.put("address", member.address());
        fields.put("reachable", member.isReachable());
        member.status().ifPresent(status -> {
            fields.put("role", status.role());
            fields.put("term", status.term());
            fields.put("lastIndex", status.lastIndex());
            fields.put("commitIndex", status.commitIndex());
            fields.put("lastApplied", status.lastApplied());
            fields.put("storage", status.storage());
        });
        member.problem().ifPresent(problem -> fields.put("problem", problem));
        return fields;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static final class Registration {

        @Bean
        @ConditionalOnAvailableEndpoint
        RaftEndpoint raftEndpoint(RaftProperties properties, StateMachineBeanFinder machine, BeanFactory beans) {
            return new RaftEndpoint(properties, machine, beans);
        }
    }
}
