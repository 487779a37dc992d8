package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.configured;

import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.config.internal.SettingValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads the properties that are {@linkplain Setting settings of a node}: {@code raft.} and the setting's name. */
final class NodeProperties {

    private final Map<String, String> texts = new HashMap<>();
    /** For the settings that the application has made under another name. */
    private final Map<String, String> labels = new HashMap<>();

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
        LegacyProperty.of(properties).forEach(old -> override(old.name(), old.setting(), old.value()));
    }

    private void override(String property, Setting setting, Duration value) {
        String present = texts.put(setting.key(), value.toString());
        if (present != null && !present.isBlank()) {
            ignored.add("raft." + setting.key() + " is ignored, because " + property + " is set");
        }
        labels.put(setting.key(), property);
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
        return labels.getOrDefault(name, "raft." + name);
    }
}
