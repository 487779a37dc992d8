package io.github.reactiveraft.spring.example;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Any member answers. It needs no retries: if the leader is lost, the client asks the next one for the outcome. */
@RestController
final class SequenceController {

    // snippet: controller
    private final RaftClient<String, String, Long> raft;

    SequenceController(RaftClient<String, String, Long> raft) {
        this.raft = raft;
    }

    @PostMapping("/sequences/{name}")
    Mono<Long> next(@PathVariable String name) {
        return raft.submit(name);
    }
    // end

    @GetMapping("/sequences/{name}")
    Mono<Long> last(@PathVariable String name) {
        return raft.read(name);
    }

    /** After 400 and 503 no number was taken; after 504 one may have been. */
    @ExceptionHandler
    ProblemDetail failed(RaftException failure) {
        HttpStatus status = failure.isDefinitelyNotDone() ? HttpStatus.SERVICE_UNAVAILABLE : HttpStatus.GATEWAY_TIMEOUT;
        return ProblemDetail.forStatusAndDetail(
                failure instanceof RaftException.Rejected ? HttpStatus.BAD_REQUEST : status, failure.getMessage());
    }
}
