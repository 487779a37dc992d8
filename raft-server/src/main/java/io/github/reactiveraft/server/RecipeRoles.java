package io.github.reactiveraft.server;

import io.github.reactiveraft.cli.access.RequiredRole;
import io.github.reactiveraft.cli.access.Role;
import io.github.reactiveraft.recipes.RecipeAccess;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import java.util.List;
import java.util.Optional;

/** Tells which role a request to the recipes takes, and for which names. */
final class RecipeRoles {

    private RecipeRoles() {}

    static List<RequiredRole> of(Authorizer.Request request) {
        Optional<RecipeAccess> access;
        try {
            access = request.command()
                    .map(RecipeAccess::ofCommand)
                    .or(() -> request.query().map(RecipeAccess::ofQuery))
                    .or(() -> request.topic().map(RecipeAccess::ofTopic));
        } catch (IllegalArgumentException unreadable) {
            // It counts as a request for all names. If that is allowed, the node says what is wrong with it.
            access = Optional.empty();
        }
        return access.map(RecipeRoles::of).orElseGet(() -> List.of(RequiredRole.of(request)));
    }

    private static List<RequiredRole> of(RecipeAccess access) {
        Role usual = access.isWrite() ? Role.WRITE : Role.READ;
        Role role = access.isAdministrative() ? Role.ADMIN : usual;
        if (access.names().isEmpty()) {
            return List.of(new RequiredRole(role, access.isAdministrative() ? "" : null));
        }
        return access.names().stream().map(name -> new RequiredRole(role, name)).toList();
    }
}
