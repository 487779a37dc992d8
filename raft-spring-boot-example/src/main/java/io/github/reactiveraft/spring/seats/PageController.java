package io.github.reactiveraft.spring.seats;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.RaftNode;
import java.time.Clock;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.config.CorsRegistry;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import reactor.core.publisher.Mono;

/** What the page needs besides the seats. It stands in for a load balancer, so the page must reach every member. */
@RestController
final class PageController implements WebFluxConfigurer {

    private final RaftNode<?, ?, ?> node;
    private final List<String> urls;

    /** @param role is {@code DOWN} if the member does not answer */
    record Member(String name, String role) {}

    /** @param now in epoch milliseconds, so that countdowns do not depend on the browser's clock */
    record Overview(String node, List<Member> members, List<String> urls, int seatCount, long now) {}

    PageController(RaftNode<?, ?, ?> node, @Value("${seats.urls:}") List<String> urls) {
        this.node = node;
        this.urls = urls;
    }

    @GetMapping("/overview")
    Mono<Overview> overview() {
        return node.admin()
                .memberStatuses()
                .map(members -> new Overview(
                        node.id().value(),
                        members.stream().map(PageController::member).toList(),
                        urls,
                        BoxOffice.SEAT_COUNT,
                        Clock.systemUTC().millis()));
    }

    private static Member member(MemberStatus member) {
        return new Member(
                member.node().value(),
                member.status().map(status -> status.role().name()).orElse("DOWN"));
    }

    @Override
    public void addCorsMappings(CorsRegistry cors) {
        for (String path : List.of("/hold", "/confirm", "/release", "/shows/**", "/overview")) {
            cors.addMapping(path)
                    .allowedOrigins(urls.toArray(String[]::new))
                    .allowedOriginPatterns("http://localhost:[*]");
        }
    }
}
