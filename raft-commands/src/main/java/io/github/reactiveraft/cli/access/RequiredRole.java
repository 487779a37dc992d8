package io.github.reactiveraft.cli.access;

import io.github.reactiveraft.transport.rsocket.Authorizer;
import org.jspecify.annotations.Nullable;

/**
 * The role that a request takes.
 *
 * @param name what it touches. Empty for all names, which takes a role without a prefix; null if any prefix will do
 */
public record RequiredRole(Role role, @Nullable String name) {

    /** For a request whose contents tell nothing more. Who may use any name may ask for a session and the members. */
    public static RequiredRole of(Authorizer.Request request) {
        boolean touchesNames = request.command().isPresent()
                || request.query().isPresent()
                || request.topic().isPresent()
                || request.isWatchOfAll();
        return switch (request.access()) {
            case READ -> new RequiredRole(Role.READ, touchesNames ? "" : null);
            case WRITE -> new RequiredRole(Role.WRITE, touchesNames ? "" : null);
            case ADMIN -> new RequiredRole(Role.ADMIN, "");
        };
    }
}
