package io.github.reactiveraft.config.internal;

import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of settings, read by their kind. Every error is an {@link IllegalArgumentException} that names its setting.
 */
public final class SettingValues {

    private static final Duration LONGEST = Duration.ofDays(365);
    /** How the library's messages about a range begin. */
    private static final Pattern JAVA_NAME = Pattern.compile("^[a-z]\\w*(?= takes )");

    private final Set<Setting> emptySwitches = EnumSet.noneOf(Setting.class);
    private final Map<Setting, String> texts = new EnumMap<>(Setting.class);
    private final UnaryOperator<String> labels;

    /**
     * An empty text is the same as none.
     *
     * @param labels gives what messages call the setting of a name
     */
    public SettingValues(Map<String, String> byName, UnaryOperator<String> labels) {
        this.labels = labels;
        new TreeMap<>(byName).forEach((name, typed) -> {
            Setting setting = named(TextFiles.strip(name));
            // DataDirectory needs the name exactly as it was typed.
            String text = typed == null || setting == Setting.DIRECTORY ? typed : ValueParser.pasted(typed);
            if (text != null && !text.isBlank()) {
                texts.put(setting, text);
                checkKind(setting);
            } else if (setting.kind() == Setting.Kind.FLAG) {
                emptySwitches.add(setting);
            }
        });
    }

    private Setting named(String name) {
        Optional<Setting> similar = similarTo(name);
        if (similar.isPresent() && similar.get().key().equals(name)) {
            return similar.get();
        }
        if (name.indexOf(0) >= 0) {
            throw new IllegalArgumentException("The settings were saved as UTF-16: save them as UTF-8");
        }
        if (name.equalsIgnoreCase("quota")) {
            throw new IllegalArgumentException(labels.apply(name) + " is no setting of a node. Set the quota with"
                    + " ServiceBuilder.quota for a service, or with RecipeQuota for the recipes");
        }
        throw new IllegalArgumentException(labels.apply(name) + " is no setting of a node. "
                + similar.map(meant -> "Write " + label(meant))
                        .orElseGet(() -> "These are: "
                                + Stream.of(Setting.values()).map(Setting::key).collect(Collectors.joining(", "))));
    }

    /** Ignores a prefix, case and punctuation. */
    private static Optional<Setting> similarTo(String name) {
        String letters = name.toLowerCase(Locale.ROOT).replaceAll("^raft\\.|[^a-z]", "");
        return Stream.of(Setting.values())
                .filter(setting -> setting.key().replace("-", "").equals(letters))
                .findAny();
    }

    private void checkKind(Setting setting) {
        switch (setting.kind()) {
            case TEXT -> text(setting);
            case FLAG -> isOn(setting);
            case COUNT, SIZE -> number(setting);
            case DURATION -> duration(setting);
        }
    }

    /** Those that are named without a value. Whoever did that may have meant to turn them on. */
    public Set<Setting> emptySwitches() {
        return Collections.unmodifiableSet(emptySwitches);
    }

    /** Whether the user has set it. */
    public boolean has(Setting setting) {
        return texts.containsKey(setting);
    }

    public String text(Setting setting) {
        return parsed(setting, String::strip);
    }

    public boolean isOn(Setting setting) {
        return parsed(setting, ValueParser::flag);
    }

    /** A count or a size. */
    public long number(Setting setting) {
        return parsed(
                setting,
                text -> setting.kind() == Setting.Kind.SIZE ? ValueParser.size(text) : ValueParser.count(text));
    }

    public int smallNumber(Setting setting) {
        long number = number(setting);
        if (number != (int) number) {
            throw new IllegalArgumentException(label(setting) + " is not valid: " + text(setting) + " is out of range");
        }
        return (int) number;
    }

    public Duration duration(Setting setting) {
        return parsed(setting, text -> {
            // Only the probation may be 0 without a unit. For other settings, a bare 0 could be meant as "no limit".
            boolean isOff = setting == Setting.PROBATION && text.strip().equals("0");
            Duration duration = isOff ? Duration.ZERO : ValueParser.duration(text);
            if (duration.isNegative() || duration.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(text + " is out of range");
            }
            return duration;
        });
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
            List<Setting> blamed = Stream.of(settings).filter(this::has).toList();
            String names = blamed.stream().map(this::label).distinct().collect(Collectors.joining(" or "));
            throw new IllegalArgumentException(
                    names + " is not valid: " + withLabels(String.valueOf(wrong.getMessage()), settings), wrong);
        }
    }

    /** Replaces the Java name in a message of the library about these settings. */
    private String withLabels(String message, Setting... settings) {
        return JAVA_NAME
                .matcher(message)
                .replaceFirst(name -> Matcher.quoteReplacement(
                        settings.length == 1
                                ? "it"
                                : similarTo(name.group()).map(this::label).orElse(name.group())));
    }

    /** What the program that prints a message calls the setting. */
    public String label(Setting setting) {
        return labels.apply(setting.key());
    }
}
