package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Codecs;
import org.jspecify.annotations.Nullable;

/** The two methods of {@link Codecs} that tell who watches a change. */
public interface ChangeTopics<R> {

    static <R> ChangeTopics<R> of(Codecs<?, ?, R> codecs) {
        return new ChangeTopics<>() {
            @Override
            public String topicOf(R change) {
                return codecs.topicOf(change);
            }

            @Override
            public byte @Nullable [] keyOf(R change) {
                return codecs.keyOf(change);
            }
        };
    }

    String topicOf(R change);

    default byte @Nullable [] keyOf(R change) {
        return null;
    }
}
