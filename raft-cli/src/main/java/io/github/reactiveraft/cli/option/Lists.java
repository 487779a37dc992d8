package io.github.reactiveraft.cli.option;

import java.util.List;
import java.util.stream.Stream;

/** Lists of names and addresses, which have no spaces of their own. */
public final class Lists {

    private Lists() {}

    /** The items between commas, spaces or line breaks. Those around an equals sign separate nothing. */
    public static List<String> items(String text) {
        return Stream.of(text.replaceAll("\\s*=\\s*", "=").split("[\\s,]+"))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** The items of all values of an option. */
    public static List<String> items(List<String> texts) {
        return items(String.join(",", texts));
    }
}
