package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer.Access;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.nio.file.Path;
import java.util.Map;

/** The member of docs/operate/security.md. */
public final class SecuredTransport {

    private SecuredTransport() {}

    public static RSocketRaftTransport of(String address, Path dir, String token) {
        // snippet: secure
        Tls files = Tls.pem(dir.resolve("cert.pem"), dir.resolve("key.pem"), dir.resolve("ca.pem"));

        return RSocketRaftTransport.listening(address)
                .tls(files)
                .tokens(Authenticator.of(Map.of("reader", token)))
                .authorizer((caller, access) ->
                        access == Access.READ || caller.name().equals("admin"));
        // end
    }
}
