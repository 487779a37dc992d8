package shop;

import io.github.reactiveraft.recipes.Recipes;
import org.springframework.stereotype.Service;

/** Blocking code, as in an application with Spring MVC. */
@Service
public class Orders {

    private final Recipes recipes;

    Orders(Recipes recipes) {
        this.recipes = recipes;
    }

    long next() {
        return recipes.lock("orders").guard(recipes.counter("orders").add(1)).block();
    }
}
