package io.github.reactiveraft.spring;

import io.github.reactiveraft.recipes.FencedLock;
import io.github.reactiveraft.recipes.Recipes;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

// snippet: recipes
@Service
class Reports {

    private final FencedLock lock;

    Reports(Recipes recipes) {
        this.lock = recipes.lock("reports");
    }

    <T> Mono<T> oneAtATime(Mono<T> work) {
        return lock.guard(work);
    }
}
// end
