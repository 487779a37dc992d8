package io.github.reactiveraft.test.replicas;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Whether two values have the same elements in another order, as a hash-ordered collection gives them. */
final class ElementOrderCheck {

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");

    private ElementOrderCheck() {}

    static boolean isOther(@Nullable Object left, @Nullable Object right) {
        if (left instanceof Collection<?> one && right instanceof Collection<?> other) {
            return isOtherList(List.copyOf(texts(one)), texts(other));
        }
        return left instanceof CharSequence one
                && right instanceof CharSequence other
                && isOtherList(words(one), words(other));
    }

    private static List<String> texts(Collection<?> elements) {
        return elements.stream().map(Shown::withoutIdentity).toList();
    }

    private static List<String> words(CharSequence text) {
        return List.of(BETWEEN_WORDS.split(text));
    }

    private static boolean isOtherList(List<String> left, List<String> right) {
        return left.size() == right.size()
                && !left.equals(right)
                && sorted(left).equals(sorted(right));
    }

    private static List<String> sorted(List<String> elements) {
        List<String> sorted = new ArrayList<>(elements);
        sorted.sort(null);
        return sorted;
    }
}
