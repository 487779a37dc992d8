package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import org.springframework.context.annotation.Bean;

/** What docs/reference/settings.md shows about settings without a property. */
class CustomizerExample {

    // snippet: customizer
    @Bean
    RaftCustomizer frequentSnapshots() {
        return new RaftCustomizer() {
            @Override
            public void settings(RaftSettings.Spec settings) {
                settings.snapshots(new SnapshotPolicy(10_000, 64 * 1024 * 1024, 1_000));
            }
        };
    }
    // end
}
