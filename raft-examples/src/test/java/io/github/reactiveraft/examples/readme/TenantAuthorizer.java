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
        boolean isOwn = request.group().equals(Optional.of("tenant-" + caller.name()));
        return isOwn && request.access() != Access.ADMIN ? Optional.empty() : Authorizer.super.refusal(caller, request);
    }
}
// end
