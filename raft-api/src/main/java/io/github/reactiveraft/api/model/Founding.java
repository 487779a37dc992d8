package io.github.reactiveraft.api.model;

/**
 * The initial members that a node was bootstrapped with, and how much data it has. Members compare it, because a first
 * start with a wrong list of members creates a second cluster of the same name.
 *
 * @param members the members given at its first start
 * @param lastIndex the last index of its log, 0 if it has no data
 * @param isEstablished whether it has been in use for so long that a wrong first start would have been noticed
 */
public record Founding(Membership members, long lastIndex, boolean isEstablished) {

    /** Returns the initial voters and the last index as human-readable text. */
    @Override
    public String toString() {
        return members.voters() + (lastIndex == 0 ? ", without data" : ", with data up to index " + lastIndex);
    }
}
