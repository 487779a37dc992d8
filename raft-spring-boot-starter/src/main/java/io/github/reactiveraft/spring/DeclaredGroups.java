package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.checked;
import static io.github.reactiveraft.spring.StartFailureTranslator.require;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.Service;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The groups that an application on hosts declares: those of its {@link Service} beans, and that of the recipes. */
final class DeclaredGroups {

    static final String RECIPES = "recipes";
    static final int USUAL_REPLICA_COUNT = 3;

    private final List<GroupSpec> specs = new ArrayList<>();
    private final Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds = new TreeMap<>();
    private final Set<String> serviceKinds = new HashSet<>();
    private volatile @Nullable RecipeMachine recipes;

    /** @param services by the names of their beans */
    DeclaredGroups(Map<String, Service> services, boolean hasRecipes) {
        if (hasRecipes) {
            specs.add(GroupSpec.of(RECIPES, RECIPES));
            kinds.put(RECIPES, this::newRecipeMachine);
        }
        services.forEach((bean, service) -> {
            require(
                    !kinds.containsKey(service.name()),
                    "The bean '" + bean + "' is the service '" + service.name()
                            + "', but another service or the recipes have that name",
                    "Give each service a name of its own");
            specs.add(checked("the name of the service in the bean '" + bean + "'", service::groupSpec));
            kinds.put(service.name(), service::machineFor);
            serviceKinds.add(service.name());
        });
    }

    List<GroupSpec> specs() {
        return specs;
    }

    Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds() {
        return kinds;
    }

    Set<String> serviceKinds() {
        return serviceKinds;
    }

    /** That of the latest replica on this host, which may have moved away since. */
    Optional<RecipeMachine> recipeMachine() {
        return Optional.ofNullable(recipes);
    }

    private RecipeMachine newRecipeMachine(GroupId group) {
        RecipeMachine machine = new RecipeMachine();
        if (group.name().equals(RECIPES)) {
            recipes = machine;
        }
        return machine;
    }
}
