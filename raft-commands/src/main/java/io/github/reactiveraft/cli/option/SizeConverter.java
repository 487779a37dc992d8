package io.github.reactiveraft.cli.option;

import io.github.reactiveraft.config.internal.ValueParser;
import picocli.CommandLine.ITypeConverter;

/**
 * Reads a number of bytes: {@code 1048576}, {@code 256MiB}, {@code 256Mi}, {@code 256m}. As for {@code -Xmx}, a K is
 * 1,024.
 */
public final class SizeConverter implements ITypeConverter<Long> {

    @Override
    public Long convert(String text) {
        return Converters.converted(ValueParser::size, text);
    }
}
