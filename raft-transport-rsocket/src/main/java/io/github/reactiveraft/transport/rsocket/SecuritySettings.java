package io.github.reactiveraft.transport.rsocket;

import org.jspecify.annotations.Nullable;

/**
 * Whom a transport lets in.
 *
 * @param tokens null if clients need certificates
 * @param authorizer null for the default
 */
record SecuritySettings(
        @Nullable Tls tls,
        @Nullable Authenticator tokens,
        @Nullable Authorizer authorizer,
        boolean acceptsPlain,
        boolean connectsPlain) {

    static final SecuritySettings NONE = new SecuritySettings(null, null, null, false, false);

    SecuritySettings withTls(Tls other) {
        return new SecuritySettings(other, tokens, authorizer, acceptsPlain, connectsPlain);
    }

    SecuritySettings withTokens(Authenticator other) {
        return new SecuritySettings(tls, other, authorizer, acceptsPlain, connectsPlain);
    }

    SecuritySettings withAuthorizer(Authorizer other) {
        return new SecuritySettings(tls, tokens, other, acceptsPlain, connectsPlain);
    }

    SecuritySettings acceptingPlain() {
        return new SecuritySettings(tls, tokens, authorizer, true, connectsPlain);
    }

    SecuritySettings connectingPlain() {
        return new SecuritySettings(tls, tokens, authorizer, true, true);
    }

    void check() {
        if (tls == null && (tokens != null || authorizer != null)) {
            throw new IllegalStateException(
                    "Tokens and an authorizer protect nothing while anybody can pose as a member: call tls(…), too");
        }
    }
}
