package io.github.reactiveraft.core.protocol;

/**
 * What a node's settings, storage and transport allow.
 *
 * @param supportedLevel the highest feature level that the release and the storage support; a cluster id needs 1
 * @param allowedLevel the highest feature level that the node lets its cluster switch to
 * @param isBootstrapStrict whether all initial members must answer and be empty
 * @param startsHandshakes false if the transport carries no messages: until the node is bound, it only answers them
 * @param maxLevel the operator's setting, whatever the storage and the transport support
 */
public record IdentityOptions(
        int supportedLevel, int allowedLevel, boolean isBootstrapStrict, boolean startsHandshakes, int maxLevel) {

    /** A node that supports only feature level 0, and starts no handshakes. */
    public static final IdentityOptions WITHOUT_ID = new IdentityOptions(0, 0, false, false, 0);
}
