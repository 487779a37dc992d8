package io.github.reactiveraft.examples.http;

import io.netty.handler.codec.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that another site's page makes a browser send. Browsers name the page's origin in a POST; other
 * programs name none.
 */
public final class SameOriginCheck {

    private SameOriginCheck() {}

    /** Throws {@link RefusedRequest} if the request comes from another site's page. */
    public static void require(HttpHeaders headers) {
        String origin = headers.get("origin");
        if (origin != null && !origin.equals("http://" + host(headers)) && !origin.equals("https://" + host(headers))) {
            throw new RefusedRequest(CompleteHttpReply.problem(
                    403, "another origin", "Only the page that is served here may do this in a browser"));
        }
    }

    private static @Nullable String host(HttpHeaders headers) {
        return headers.get("host");
    }
}
