package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import org.jspecify.annotations.Nullable;

/**
 * Whom a transport lets in.
 *
 * @param tokens null if clients need certificates
 * @param authorizer null for the default
 */
public record SecuritySettings(
        @Nullable KeySource tls,
        @Nullable Authenticator tokens,
        @Nullable Authorizer authorizer,
        boolean acceptsPlain,
        boolean connectsPlain) {

    public static final SecuritySettings NONE = new SecuritySettings(null, null, null, false, false);

    public SecuritySettings withTls(KeySource other) {
        return new SecuritySettings(other, tokens, authorizer, acceptsPlain, connectsPlain);
    }

    public SecuritySettings withTokens(Authenticator other) {
        return new SecuritySettings(tls, other, authorizer, acceptsPlain, connectsPlain);
    }

    public SecuritySettings withAuthorizer(Authorizer other) {
        return new SecuritySettings(tls, tokens, other, acceptsPlain, connectsPlain);
    }

    public SecuritySettings acceptingPlain() {
        return new SecuritySettings(tls, tokens, authorizer, true, connectsPlain);
    }

    public SecuritySettings connectingPlain() {
        return new SecuritySettings(tls, tokens, authorizer, true, true);
    }

    public void check() {
        if (tls == null && (tokens != null || authorizer != null)) {
            throw new IllegalStateException(
                    "Tokens and an authorizer protect nothing while anybody can pose as a member: call tls(…), too");
        }
    }
}
