package io.github.reactiveraft.test.search;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Something that can happen to one member.
 *
 * @param cost the limit that it counts towards; null if it may happen any number of times
 * @param text what a schedule says after the member's name
 */
record Action(@Nullable Limit cost, Supplier<String> text, Consumer<MemberDriver> run) {

    Action(@Nullable Limit cost, String text, Consumer<MemberDriver> run) {
        this(cost, () -> text, run);
    }
}
