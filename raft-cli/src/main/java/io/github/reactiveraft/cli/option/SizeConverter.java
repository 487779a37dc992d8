package io.github.reactiveraft.cli.option;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads a number of bytes: {@code 1048576}, {@code 256MiB}, {@code 256Mi}, {@code 256m}. As for {@code -Xmx}, a K is
 * 1,024.
 */
public final class SizeConverter implements ITypeConverter<Long> {

    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,9})?) *(?:([kmg])i?)?b?", Pattern.CASE_INSENSITIVE);

    @Override
    public Long convert(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (!size.matches()) {
            throw new TypeConversionException("'" + text + "' is no size: write it as in 64MiB or 1GiB");
        }
        int power = size.group(2) == null ? 0 : 1 + "kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT));
        return Math.round(Double.parseDouble(size.group(1)) * (1L << (10 * power)));
    }
}
