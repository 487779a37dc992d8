package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostSettingsTest {

    @ParameterizedTest
    @CsvSource({
        "store, tape, is not valid",
        "store-memory, 1MiB, is not valid",
        "group, orders, does not apply to a host",
        "segment-bytes, 1MiB, does not apply to a host",
        "max-feature-level, 0, is not valid",
        "unsafe-no-sessions, on, does not apply to a host",
        "forwarding, off, does not apply to a host",
        "strict-bootstrap, off, does not apply to a host",
        "readmit-empty-members, off, does not apply to a host",
        "zone, eu west, is not valid",
        "host-memory, 256, is not valid",
        "loop-threads, 0, is not valid",
        "blocking-threads, 2000, is not valid"
    })
    void aHostRefusesWhatItCannotApply(String name, String value, String problem) {
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster", "shop", "node", "h1", "members", "h1=127.0.0.1:0", "directory", "unused", name, value));

        assertThatIllegalArgumentException().isThrownBy(config::host).withMessageStartingWith(name + " " + problem);
    }
}
