package io.github.reactiveraft.config.internal;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of settings, read by their kind. Every error is an {@link IllegalArgumentException} that names its setting.
 */
public final class Values {

    private final Map<Setting, String> texts = new EnumMap<>(Setting.class);
    private final UnaryOperator<String> labels;

    /**
     * An empty text is the same as none.
     *
     * @param labels gives what messages call the setting of a name
     */
    public Values(Map<String, String> byName, UnaryOperator<String> labels) {
        this.labels = labels;
        new TreeMap<>(byName).forEach((name, text) -> {
            Setting setting = named(name);
            if (!text.isBlank()) {
                texts.put(setting, text);
                checkKind(setting);
            }
        });
    }

    private Setting named(String name) {
        return Stream.of(Setting.values())
                .filter(setting -> setting.key().equals(name))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException(labels.apply(name) + " is no setting of a node. These are: "
                                + Stream.of(Setting.values()).map(Setting::key).collect(Collectors.joining(", "))));
    }

    private void checkKind(Setting setting) {
        switch (setting.kind()) {
            case TEXT -> text(setting);
            case FLAG -> isOn(setting);
            case COUNT, SIZE -> number(setting);
            case DURATION -> duration(setting);
        }
    }

    /** Whether the user has set it. */
    public boolean has(Setting setting) {
        return texts.containsKey(setting);
    }

    public String text(Setting setting) {
        return parsed(setting, String::strip);
    }

    public boolean isOn(Setting setting) {
        return parsed(setting, Syntax::flag);
    }

    /** A count or a size. */
    public long number(Setting setting) {
        return parsed(setting, text -> setting.kind() == Setting.Kind.SIZE ? Syntax.size(text) : Syntax.count(text));
    }

    public int smallNumber(Setting setting) {
        long number = number(setting);
        if (number != (int) number) {
            throw new IllegalArgumentException(label(setting) + " is not valid: " + text(setting) + " is out of range");
        }
        return (int) number;
    }

    public Duration duration(Setting setting) {
        return parsed(setting, Syntax::duration);
    }

    /** Reads the user's text, or else the default. */
    public <T> T parsed(Setting setting, Function<String, T> parser) {
        String text = Optional.ofNullable(texts.get(setting))
                .or(setting::byDefault)
                .orElseThrow(
                        () -> new IllegalArgumentException(label(setting) + " is not set. " + setting.description()));
        return checked(() -> parser.apply(text), setting);
    }

    /** Blames those of the settings that the user has set for what the library says about their values. */
    public <T> T checked(Supplier<T> use, Setting... settings) {
        try {
            return use.get();
        } catch (IllegalArgumentException wrong) {
            String blamed = Stream.of(settings)
                    .filter(this::has)
                    .map(this::label)
                    .distinct()
                    .collect(Collectors.joining(" or "));
            throw new IllegalArgumentException(blamed + " is not valid: " + wrong.getMessage(), wrong);
        }
    }

    /** What the program that prints a message calls the setting. */
    public String label(Setting setting) {
        return labels.apply(setting.key());
    }
}
