package io.github.reactiveraft.tables.internal.json;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Rewrites what other languages write into the form that Java reads, where it has only one meaning. */
final class OtherForms {

    private static final Set<Class<?>> WHOLE_NUMBERS = Set.of(Byte.class, Short.class, Integer.class, Long.class);
    private static final Set<Class<?>> TIMES =
            Set.of(Instant.class, LocalDateTime.class, OffsetDateTime.class, OffsetTime.class, ZonedDateTime.class);

    /** From here on, a double does not have all whole numbers. */
    static final BigDecimal MAX_EXACT = BigDecimal.valueOf(1L << 53);

    private static final Map<Class<?>, String> EXAMPLES = Map.of(
            Instant.class, "2027-01-31T19:30:00Z",
            OffsetDateTime.class, "2027-01-31T19:30:00+01:00",
            ZonedDateTime.class, "2027-01-31T19:30:00+01:00[Europe/Paris]",
            LocalDateTime.class, "2027-01-31T19:30:00",
            LocalDate.class, "2027-01-31",
            LocalTime.class, "19:30:00",
            Duration.class, "PT1H30M",
            byte[].class, "aGk= (Base64)",
            Currency.class, "EUR",
            Locale.class, "de-CH");

    private OtherForms() {}

    static String rewritten(Class<?> type, String text) {
        if (WHOLE_NUMBERS.contains(type)) {
            BigDecimal number = Scalars.decimal(text);
            return number.abs().compareTo(MAX_EXACT) < 0
                    ? number.toBigIntegerExact().toString()
                    : text;
        } else if (TIMES.contains(type)) {
            return text.replaceFirst("^([-+\\d]+) (?=\\d)", "$1T")
                    .replaceFirst("(:[\\d.]++) ?(?:UTC|Z)$", "$1Z")
                    .replaceFirst("(:[\\d.]++) ?([-+]\\d\\d):?(\\d\\d)(?=$|\\[)", "$1$2:$3")
                    .replaceFirst("(:[\\d.]++) ?([-+]\\d\\d)$", "$1$2:00")
                    .replaceFirst("(T\\d\\d:\\d\\d)(?=[-+Z])", "$1:00");
        } else if (type == byte[].class) {
            return text.replace('-', '+').replace('_', '/').replaceAll("[\\r\\n]", "");
        } else if (type == UUID.class) {
            return text.replaceFirst("^(?:urn:uuid:|\\{(?=.*}$))([^}]*+)}?$", "$1")
                    .replaceFirst("^(\\w{8})(\\w{4})(\\w{4})(\\w{4})(\\w{12})$", "$1-$2-$3-$4-$5");
        }
        return type == Locale.class ? text.replace('_', '-') : text;
    }

    /** Ends the message about a text that is not valid. */
    static String example(Class<?> type) {
        return EXAMPLES.containsKey(type) ? ", such as " + EXAMPLES.get(type) : "";
    }
}
