package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.config.internal.Setting;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A flag for each {@link Setting}, under its own name. */
final class SettingFlags {

    private static final Set<Setting> REQUIRED = EnumSet.of(Setting.NODE, Setting.MEMBERS, Setting.DIRECTORY);

    /** The help lists the settings up to this one before a command's own options, and the others after them. */
    private static final Setting LAST_BASIC = Setting.JOIN;

    private final Map<Setting, String> defaults;
    private final boolean canHost;
    private final Map<String, OptionSpec> options = new HashMap<>();

    /** @param defaults those of the program, where they differ from the library's */
    SettingFlags(Map<Setting, String> defaults, boolean canHost) {
        this.canHost = canHost;
        this.defaults = defaults;
    }

    void addTo(CommandSpec command) {
        command.usageMessage().abbreviateSynopsis(true);
        for (Setting setting : Setting.values()) {
            String alias = LegacyFlags.ALIASES.get(setting);
            add(
                    command,
                    option("--" + setting.key(), setting)
                            .hidden(setting.isOnlyForHosts() && !canHost)
                            .description(description(setting) + (alias == null ? "" : " Also " + alias + ".")));
            if (alias != null) {
                add(command, option(alias, setting).hidden(true));
            }
        }
    }

    private void add(CommandSpec command, OptionSpec.Builder builder) {
        OptionSpec option = builder.build();
        options.put(option.longestName(), option);
        command.addOption(option);
    }

    private static OptionSpec.Builder option(String name, Setting setting) {
        OptionSpec.Builder option =
                OptionSpec.builder(name).type(String.class).order(setting.compareTo(LAST_BASIC) <= 0 ? -2 : 0);
        return switch (setting.kind()) {
            case FLAG -> option.arity("0..1").fallbackValue("on").paramLabel("on|off");
            case TEXT -> option.paramLabel(label(setting));
            default -> option.paramLabel(setting.kind().name());
        };
    }

    private static String label(Setting setting) {
        return switch (setting) {
            case MEMBERS -> "LIST";
            case DIRECTORY -> "DIR";
            case LISTEN -> "HOST:PORT";
            default -> "NAME";
        };
    }

    private String description(Setting setting) {
        Optional<String> byDefault = Optional.ofNullable(defaults.get(setting)).or(setting::byDefault);
        return setting.description()
                + (REQUIRED.contains(setting) ? " Required." : "")
                + byDefault.map(text -> " Default: " + text + ".").orElse("");
    }

    /** What the command line has set, and the program's defaults. Throws if it sets one thing by both its names. */
    Map<String, String> texts() {
        Map<String, String> texts = new HashMap<>();
        for (Setting setting : Setting.values()) {
            Optional<String> own = given("--" + setting.key());
            Optional<String> ofAlias =
                    Optional.ofNullable(LegacyFlags.ALIASES.get(setting)).flatMap(this::given);
            if (own.isPresent() && ofAlias.isPresent()) {
                throw new IllegalArgumentException(LegacyFlags.ALIASES.get(setting) + " is another name of --"
                        + setting.key() + ": give only one of them");
            }
            own.or(() -> ofAlias)
                    .or(() -> Optional.ofNullable(defaults.get(setting)))
                    .ifPresent(text -> texts.put(setting.key(), text));
        }
        return texts;
    }

    /** The flag of a setting, as the user has written it. */
    String label(String name) {
        return LegacyFlags.ALIASES.entrySet().stream()
                .filter(alias -> alias.getKey().key().equals(name)
                        && given(alias.getValue()).isPresent())
                .map(Map.Entry::getValue)
                .findAny()
                .orElse("--" + name);
    }

    private Optional<String> given(String flag) {
        return Optional.ofNullable(options.get(flag))
                .map(OptionSpec::<Object>getValue)
                .map(Object::toString)
                .filter(text -> !text.isBlank());
    }
}
