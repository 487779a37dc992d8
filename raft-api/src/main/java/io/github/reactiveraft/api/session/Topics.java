package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Codecs;
import java.nio.charset.StandardCharsets;

/** Which topics can be watched; the same on a node and in another process. */
public final class Topics {

    private Topics() {}

    /** Returns the topic, or throws {@link IllegalArgumentException}. */
    public static String checked(String topic) {
        if (topic.isEmpty() || topic.length() > Codecs.MAX_TOPIC_LENGTH) {
            throw new IllegalArgumentException(
                    "A topic has 1 to " + Codecs.MAX_TOPIC_LENGTH + " chars, not " + topic.length());
        }
        // It would arrive as another topic.
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(topic)) {
            throw new IllegalArgumentException("A topic must be valid Unicode: remove its unpaired surrogate");
        }
        return topic;
    }
}
