package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.test.sim.check.Fingerprint;

/**
 * One element of a chain. Its hash stands for all commands before it, so a link that a caller sees identifies the whole
 * state that it was made from.
 *
 * @param number from 1; 0 for an empty chain
 * @param id of the command that has added it
 */
record Link(int chain, long number, long id, long hash) {
    static Link start(int chain) {
        return new Link(chain, 0, 0, 0);
    }

    Link next(long nextId) {
        return new Link(chain, number + 1, nextId, Fingerprint.combine(hash, nextId));
    }
}
