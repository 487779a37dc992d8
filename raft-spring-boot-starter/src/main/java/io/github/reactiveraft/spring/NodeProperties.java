package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.configured;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.config.internal.SettingValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads the properties that are {@linkplain Setting settings of a node}: {@code raft.} and the setting's name. */
final class NodeProperties {

    private static final Duration USUAL_LONGEST_TIMEOUT = RaftTiming.defaults().electionTimeoutMax();

    private final Map<String, String> texts = new HashMap<>();
    /** For the settings that the application has set under their names of release 0.2. */
    private final Map<String, String> oldNames = new HashMap<>();

    private final List<String> ignored = new ArrayList<>();

    NodeProperties(RaftProperties properties, Environment environment) {
        Binder binder = Binder.get(environment);
        for (Setting setting : Setting.values()) {
            if (setting == Setting.MEMBERS) {
                set(setting, String.join(",", properties.members()));
            } else {
                binder.bind("raft." + setting.key(), String.class).ifBound(text -> set(setting, text));
            }
        }
        if (properties.patience() != null) {
            putOld("raft.patience", Setting.TIMEOUT, properties.patience());
        }
        putOld(properties.timing());
    }

    /** Each of these has a default of its own. Where that of the maximum cannot fit, it follows the minimum. */
    private void putOld(RaftProperties.Timing timing) {
        if (timing.equals(new RaftProperties.Timing(null, null, null))) {
            return;
        }
        RaftTiming usual = RaftTiming.defaults();
        Duration shortest = Objects.requireNonNullElse(timing.electionTimeoutMin(), usual.electionTimeoutMin());
        Duration longest =
                shortest.compareTo(USUAL_LONGEST_TIMEOUT) < 0 ? USUAL_LONGEST_TIMEOUT : shortest.multipliedBy(2);
        putOld("raft.timing", Setting.HEARTBEAT, Objects.requireNonNullElse(timing.heartbeat(), usual.heartbeat()));
        putOld("raft.timing", Setting.ELECTION_TIMEOUT, shortest);
        putOld(
                "raft.timing",
                Setting.ELECTION_TIMEOUT_MAX,
                Objects.requireNonNullElse(timing.electionTimeoutMax(), longest));
    }

    /** The older name wins: an application of release 0.2 may fill it from a variable such as RAFT_TIMEOUT. */
    private void putOld(String property, Setting setting, Duration value) {
        String present = texts.put(setting.key(), value.toString());
        if (present != null && !present.isBlank()) {
            ignored.add("raft." + setting.key() + " is ignored, because " + property + " is set");
        }
        oldNames.put(setting.key(), property);
    }

    /** Replaces what the application has set; an empty text is the same as none. */
    void set(Setting setting, String text) {
        texts.put(setting.key(), text);
    }

    /** What the application has set to no effect, as sentences. */
    List<String> ignored() {
        return ignored;
    }

    NodeConfig config() {
        return configured(() -> NodeConfig.of(texts, this::label));
    }

    SettingValues values() {
        return configured(() -> new SettingValues(texts, this::label));
    }

    private String label(String name) {
        return oldNames.getOrDefault(name, "raft." + name);
    }
}
