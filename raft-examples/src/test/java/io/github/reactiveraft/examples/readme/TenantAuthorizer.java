package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.Caller;
import java.util.Optional;

/** The permissions of docs/operate/hosts.md. */
// snippet: tenants
final class TenantAuthorizer implements Authorizer {

    @Override
    public boolean allows(Caller caller, Access access) {
        return caller.name().equals("admin");
    }

    @Override
    public Optional<String> refusal(Caller caller, Request request) {
        boolean isOwn = request.group().filter(group -> isOwn(caller, group)).isPresent();
        return isOwn && request.access() != Access.ADMIN ? Optional.empty() : Authorizer.super.refusal(caller, request);
    }

    @Override
    public boolean hides(Caller caller, String group) {
        return !caller.name().equals("admin") && !isOwn(caller, group);
    }

    /** A shard has a name such as tenant-17.3of16. */
    private static boolean isOwn(Caller caller, String group) {
        return group.replaceFirst("[.].*", "").equals("tenant-" + caller.name());
    }
}
// end
