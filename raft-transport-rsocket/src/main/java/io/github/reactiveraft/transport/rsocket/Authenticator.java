package io.github.reactiveraft.transport.rsocket;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/** Checks the bearer token of a client, and identifies the client. See {@link RSocketRaftTransport#tokens}. */
@FunctionalInterface
public interface Authenticator {

    /**
     * Returns the name of the client that this token belongs to, or empty if the token is not valid. Called when a
     * client connects, and at every {@linkplain Tls#checkEvery check} of its connection. It must be thread-safe and
     * must not block. If it throws, the token is refused.
     */
    Optional<String> authenticate(String token);

    /**
     * Returns an authenticator with one fixed token for each client name. It compares tokens in constant time.
     *
     * @throws IllegalArgumentException if a token has fewer than 16 characters, or two names share one
     */
    static Authenticator of(Map<String, String> tokensByName) {
        Map<String, String> known = Map.copyOf(tokensByName);
        known.forEach((name, token) -> {
            if (token.length() < 16 || Collections.frequency(known.values(), token) > 1) {
                throw new IllegalArgumentException(
                        "Each name needs a token of its own with 16 characters or more: make one with 'openssl rand -hex 32'");
            }
        });
        return token -> known.entrySet().stream()
                .filter(one -> MessageDigest.isEqual(
                        token.getBytes(StandardCharsets.UTF_8), one.getValue().getBytes(StandardCharsets.UTF_8)))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
