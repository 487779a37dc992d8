package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartChecks.require;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads values of properties in the forms in which people type them. */
final class TypedValues {

    private static final Logger LOG = LoggerFactory.getLogger(TypedValues.class);
    private static final Pattern SEPARATORS = Pattern.compile("[\\s,;]+");

    private static final List<String> DURATIONS = List.of(
            "raft.patience",
            "raft.timing.heartbeat",
            "raft.timing.election-timeout-min",
            "raft.timing.election-timeout-max",
            "raft.recipes.session-timeout");

    private TypedValues() {}

    /** An empty value, as from <code>${X:}</code>, is the same as none. */
    static @Nullable String text(@Nullable String value) {
        return value == null || value.isBlank() ? null : value.strip();
    }

    /** Also splits at spaces, line breaks and semicolons, and leaves out empty items. */
    static List<String> items(List<String> values) {
        return values.stream()
                .filter(value -> text(value) != null)
                .flatMap(value -> SEPARATORS.splitAsStream(value.replaceAll("\\s*=\\s*", "=")))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Takes {@code host:port} and {@code tcp://host:port}. */
    static String address(String property, String value) {
        String address = value.replaceFirst("(?i)^tcp://", "").replaceFirst("/$", "");
        require(!address.contains("${"), property + " has an unresolved placeholder", "Set the variable in " + value);
        require(
                !address.contains("://"),
                property + " has the URL '" + value + "', but nodes speak RSocket over TCP",
                "Write host:port, with the port in raft.members. For TLS, set raft.ssl.bundle");
        return address;
    }

    /** Also takes the items of {@code raft.members}, with a name before the address. */
    static String[] seeds(String property, List<String> values) {
        return values.stream()
                .map(value -> address(property, value.substring(value.indexOf('=') + 1)))
                .toArray(String[]::new);
    }

    /** Spring Boot reads a number without a unit as milliseconds, but whoever writes 30 means seconds. */
    static void checkUnits(Environment environment) {
        DURATIONS.forEach(property -> {
            String value = Binder.get(environment)
                    .bind(property, String.class)
                    .orElse("")
                    .strip();
            if (value.matches("[+]?\\d{1,18}")) {

                LOG.warn(
                        "{}={} has no unit, and is read as milliseconds: write {}ms or {}s",
                        property,
                        value,
                        value,
                        value);
            }
        });
    }
}
