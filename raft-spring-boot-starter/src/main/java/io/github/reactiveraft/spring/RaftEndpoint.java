package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

/** {@code /actuator/raft}: every member's status, and what is wrong. It works without a leader, and changes nothing. */
@Endpoint(id = "raft")
public final class RaftEndpoint {

    private final String cluster;
    private final RaftClient<?, ?, ?> client;

    RaftEndpoint(String cluster, RaftClient<?, ?, ?> client) {
        this.cluster = cluster;
        this.client = client;
    }

    /** Asks all members. If none can be asked, the answer has the {@code problem} instead of them. */
    @ReadOperation
    public Mono<Map<String, Object>> raft() {
        return Mono.zip(client.admin().diagnose(), client.admin().memberStatuses(), this::describe)
                .onErrorResume(RaftException.class, failure -> {
                    Map<String, Object> answer = names();
                    answer.put("problem", String.valueOf(failure.getMessage()));
                    return Mono.just(answer);
                });
    }

    private Map<String, Object> names() {
        Map<String, Object> names = new LinkedHashMap<>(Map.of("cluster", cluster));
        if (client instanceof RaftNode<?, ?, ?> node) {
            names.put("node", node.id().value());
        }
        return names;
    }

    private Map<String, Object> describe(Diagnosis diagnosis, List<MemberStatus> members) {
        Map<String, Object> answer = names();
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
        RaftEndpoint raftEndpoint(
                RaftProperties properties,
                StateMachineBeanFinder machine,
                @Qualifier(RaftAutoConfiguration.CLIENT) RaftClient<?, ?, ?> client) {
            return new RaftEndpoint(properties.clusterOf(machine), client);
        }
    }
}
