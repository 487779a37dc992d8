package io.github.reactiveraft.test.sim;

import java.util.random.RandomGenerator;

/**
 * Draws as many tenths of each range as the number of a member says, and a little more. So members with lower numbers
 * have shorter election timeouts.
 *
 * @param number 1 to 9
 */
record MemberOrderedRandom(RandomGenerator random, int number) implements RandomGenerator {

    @Override
    public long nextLong() {
        return random.nextLong();
    }

    @Override
    public long nextLong(long origin, long bound) {
        long tenth = (bound - origin) / 10;
        return origin + number * tenth + random.nextLong(tenth / 100, tenth / 50);
    }
}
