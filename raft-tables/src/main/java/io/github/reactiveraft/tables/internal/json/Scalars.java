package io.github.reactiveraft.tables.internal.json;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.Currency;
import java.util.IllformedLocaleException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** The types of the JDK that are one JSON string, number or boolean. */
final class Scalars {

    /** The most digits of a BigDecimal or BigInteger, and the largest scale. Arithmetic on more could stall a node. */
    static final int MAX_DIGITS = 1_000;

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern ZONE_IN_BRACKETS = Pattern.compile("\\[([A-Za-z]++/[\\w/+-]++)]$");

    private static final Set<Class<?>> WHOLE_NUMBERS = Set.of(Byte.class, Short.class, Integer.class, Long.class);
    private static final Set<Class<?>> TIMES =
            Set.of(Instant.class, LocalDateTime.class, OffsetDateTime.class, OffsetTime.class, ZonedDateTime.class);

    /** From here on, a double does not have all whole numbers. */
    private static final BigDecimal MAX_EXACT = BigDecimal.valueOf(1L << 53);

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

    private static final List<Scalar<?>> ALL = List.of(
            text("String", String.class, text -> text, text -> text),
            text("char", Character.class, Scalars::character, Object::toString),
            text("bytes", byte[].class, Base64.getDecoder()::decode, Base64.getEncoder()::encodeToString),
            text("UUID", UUID.class, Scalars::uuid, Object::toString),
            text("Currency", Currency.class, Currency::getInstance, Object::toString),
            text("Locale", Locale.class, Scalars::locale, Scalars::tagOf),
            text("URI", URI.class, URI::create, Object::toString),
            literal("boolean", Boolean.class, Scalars::bool, (value, out) -> out.writeBoolean(value)),
            literal("byte", Byte.class, Byte::valueOf, (value, out) -> out.writeNumber(value.intValue())),
            literal("short", Short.class, Short::valueOf, (value, out) -> out.writeNumber(value.intValue())),
            literal("int", Integer.class, Integer::valueOf, (value, out) -> out.writeNumber(value.intValue())),
            literal("long", Long.class, Long::valueOf, (value, out) -> out.writeNumber(value.longValue())),
            literal(
                    "float",
                    Float.class,
                    text -> finite(Float.valueOf(text)),
                    (value, out) -> out.writeNumber(finite(value).floatValue())),
            literal(
                    "double",
                    Double.class,
                    text -> finite(Double.valueOf(text)),
                    (value, out) -> out.writeNumber(finite(value).doubleValue())),
            literal(
                    "BigDecimal",
                    BigDecimal.class,
                    Scalars::decimal,
                    (value, out) -> out.writeNumber(limited(value).toString())),
            literal(
                    "BigInteger",
                    BigInteger.class,
                    text -> limited(decimal(text).setScale(0)).toBigIntegerExact(),
                    (value, out) ->
                            out.writeNumber(limited(new BigDecimal(value)).toString())),
            time(Instant.class, Instant::parse),
            time(Duration.class, Duration::parse),
            time(Period.class, Period::parse),
            time(LocalDate.class, LocalDate::parse),
            time(LocalTime.class, LocalTime::parse),
            time(LocalDateTime.class, LocalDateTime::parse),
            time(OffsetTime.class, OffsetTime::parse),
            time(OffsetDateTime.class, OffsetDateTime::parse),
            time(ZonedDateTime.class, ZonedDateTime::parse),
            time(MonthDay.class, MonthDay::parse),
            time(ZoneId.class, ZoneId::of),
            time(ZoneOffset.class, ZoneOffset::of),
            // For some years, the parse methods of these two do not read what toString writes.
            time(Year.class, text -> Year.of(Integer.parseInt(text))),
            time(YearMonth.class, Scalars::yearMonth));

    private Scalars() {}

    /** Null if the class is not a scalar. */
    static @Nullable TextualType of(Class<?> type) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        return ALL.stream().filter(scalar -> scalar.type == boxed).findFirst().orElse(null);
    }

    /** By its name in a schema. */
    static TextualType named(String name) {
        return ALL.stream()
                .filter(scalar -> scalar.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static <T> Scalar<T> time(Class<T> type, Function<String, T> parse) {
        return text(type.getSimpleName(), type, parse, Object::toString);
    }

    private static <T> Scalar<T> text(
            String name, Class<T> type, Function<String, T> parse, Function<T, String> format) {
        return new Scalar<>(name, type, parse, format, null);
    }

    private static <T> Scalar<T> literal(
            String name, Class<T> type, Function<String, T> parse, BiConsumer<T, JsonGenerator> writer) {
        return new Scalar<>(
                name, type, parse, value -> Json.text(Json.write(out -> writer.accept(value, out))), writer);
    }

    private static Character character(String text) {
        if (text.length() != 1) {
            throw new IllegalArgumentException("Not one char");
        }
        return text.charAt(0);
    }

    private static Boolean bool(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("Not true or false");
        }
        return text.equals("true");
    }

    /** {@link UUID#fromString} would accept {@code 1-2-3-4-5}. */
    private static UUID uuid(String text) {
        if (!UUID_TEXT.matcher(text).matches()) {
            throw new IllegalArgumentException("Not 32 hexadecimal digits in five groups");
        }
        return UUID.fromString(text);
    }

    private static Locale locale(String tag) {
        try {
            return new Locale.Builder().setLanguageTag(tag).build();
        } catch (IllformedLocaleException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }

    static String tagOf(Locale locale) {
        String tag = locale.toLanguageTag();
        if (!Locale.forLanguageTag(tag).equals(locale)) {
            throw new InvalidValueException(
                            "the locale " + locale + " has no language tag; make it with Locale.forLanguageTag")
                    .beyondLimit();
        }
        return tag;
    }

    private static YearMonth yearMonth(String text) {
        int dash = text.lastIndexOf('-');
        return YearMonth.of(
                Integer.parseInt(text.substring(0, Math.max(0, dash))), Integer.parseInt(text.substring(dash + 1)));
    }

    private static <N extends Number> N finite(N number) {
        if (!Double.isFinite(number.doubleValue())) {
            throw new InvalidValueException("JSON has only finite numbers, not " + number).beyondLimit();
        }
        return number;
    }

    static BigDecimal decimal(String text) {
        if (text.length() > 2 * MAX_DIGITS) {
            throw tooManyDigits();
        }
        return limited(new BigDecimal(text));
    }

    static BigDecimal limited(BigDecimal number) {
        if (number.precision() > MAX_DIGITS || Math.abs((long) number.scale()) > MAX_DIGITS) {
            throw tooManyDigits();
        }
        return number;
    }

    /** Rewrites what other languages write into the form that Java reads, where it has only one meaning. */
    private static String rewritten(Class<?> type, String text) {
        if (WHOLE_NUMBERS.contains(type)) {
            BigDecimal number = decimal(text);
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
    private static String example(Class<?> type) {
        return EXAMPLES.containsKey(type) ? ", such as " + EXAMPLES.get(type) : "";
    }

    /** Advice for a time zone or a currency that another member's JDK may have written; empty for other texts. */
    private static String adviceOnJdk(Class<?> type, String text) {
        Matcher zone = ZONE_IN_BRACKETS.matcher(type == ZoneId.class ? "[" + text + "]" : text);
        boolean isUnknownZone = (type == ZoneId.class || type == ZonedDateTime.class)
                && zone.find()
                && !ZoneId.getAvailableZoneIds().contains(zone.group(1));
        if (isUnknownZone) {
            return ". This JDK does not know that time zone; if it is a new one, update the JDK";
        }
        return type == Currency.class && text.matches("[A-Z]{3}")
                ? ". This JDK does not know that currency; if it is a new one, update the JDK"
                : "";
    }

    private static InvalidValueException tooManyDigits() {
        return new InvalidValueException("a number may have at most " + MAX_DIGITS + " digits, and a scale as large")
                .beyondLimit();
    }

    private static final class Scalar<T> extends TextualType {

        private final Class<T> type;
        private final Function<String, T> parse;
        private final Function<T, String> format;

        /** Null if the value is a JSON string. */
        private final @Nullable BiConsumer<T, JsonGenerator> literal;

        Scalar(
                String name,
                Class<T> type,
                Function<String, T> parse,
                Function<T, String> format,
                @Nullable BiConsumer<T, JsonGenerator> literal) {
            super(name);
            this.type = type;
            this.parse = parse;
            this.format = format;
            this.literal = literal;
        }

        @Override
        public boolean isAlwaysReadable() {
            return type == String.class || type == byte[].class;
        }

        @Override
        String format(Object value, Scope scope) {
            return isWrittenExactly(scope)
                    ? Double.toHexString(((Number) value).doubleValue())
                    : format.apply(type.cast(value));
        }

        private boolean isWrittenExactly(Scope scope) {
            return (type == Double.class || type == Float.class) && scope.hides(Scope.DECIMAL_FLOATS);
        }

        @Override
        Object parse(String text, Scope scope) {
            return parse(text, UnaryOperator.identity(), scope.form() != Scope.Form.EXACT);
        }

        private Object parse(String text, UnaryOperator<String> rewrite, boolean triesOtherForms) {
            try {
                return parse.apply(rewrite.apply(text));
            } catch (InvalidValueException explained) {
                throw explained;
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException malformed) {
                if (triesOtherForms) {
                    return parse(text, other -> rewritten(type, other), false);
                }
                throw new InvalidValueException(
                        InvalidValueException.Kind.MALFORMED,
                        InvalidValueException.quoted(text) + " is not a valid " + name() + example(type)
                                + adviceOnJdk(type, text),
                        malformed);
            }
        }

        @Override
        void writeValue(Object value, JsonGenerator out, Scope scope) {
            if (literal == null
                    || isWrittenExactly(scope)
                    || (scope.form() == Scope.Form.WEB && isRoundedByBrowsers(value))) {
                super.writeValue(value, out, scope);
            } else {
                literal.accept(type.cast(value), out);
            }
        }

        private static boolean isRoundedByBrowsers(Object value) {
            if (!(value instanceof Long || value instanceof BigInteger || value instanceof BigDecimal)) {
                return false;
            }
            BigDecimal number = new BigDecimal(value.toString()).stripTrailingZeros();
            return number.abs().compareTo(MAX_EXACT) >= 0 || (number.scale() > 0 && number.precision() > 15);
        }

        /** A number may also come as a string, because JavaScript has no exact numbers above 2^53. */
        @Override
        Object readValue(JsonParser in, Scope scope) {
            if (literal == null) {
                return super.readValue(in, scope);
            }
            JsonToken token = in.currentToken();
            if (token == null || !token.isScalarValue() || token == JsonToken.VALUE_NULL) {
                throw Json.expected("a value of type " + name(), in);
            }

            return parse(in.getString(), scope);
        }

        @Override
        boolean writePlain(Object value, PlainWriter out) {
            if (literal == null) {
                return super.writePlain(value, out);
            } else if (type == Long.class || type == Integer.class) {
                out.number(((Number) type.cast(value)).longValue());
            } else {
                out.put(Json.utf8(type == Boolean.class ? type.cast(value).toString() : format(value, Scope.LENIENT)));
            }
            return true;
        }

        @Override
        @Nullable
        Object readPlain(PlainReader in) {
            if (literal == null) {
                return super.readPlain(in);
            } else if (type == Long.class) {
                return in.number();
            } else if (type == Integer.class) {
                Long number = in.number();
                return number == null || number != number.intValue() ? null : Integer.valueOf(number.intValue());
            }
            String text = in.literal();
            return text == null ? null : parse(text, Scope.EXACT);
        }

        @Override
        @Nullable
        KeyFormat keyFormat() {
            return KeyFormats.of(type);
        }
    }
}
