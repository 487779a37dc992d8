package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import io.github.reactiveraft.recipes.MessageTypes.Request;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Describes which recipes a request accesses and how, so that a server can grant permissions by name. Immutable.
 *
 * <p>A client that is limited to some prefixes may send a request if each of its {@link #names} starts with one of
 * them. Requests about a session, such as a renewal or a release, have no names: whoever may write and knows the two
 * numbers that identify a session can act for it.
 */
public final class RecipeAccess {
    /** Only a client without a limit passes with this name. */
    static final String ALL_NAMES = "";

    private final List<String> names;
    private final boolean isWrite;
    private final boolean isAdministrative;

    private RecipeAccess(List<String> stored, boolean isWrite, boolean isAdministrative) {
        this.names = stored.stream()
                .map(name -> RecipeName.split(name).map(RecipeName::name).orElse(ALL_NAMES))
                .toList();
        this.isWrite = isWrite;
        this.isAdministrative = isAdministrative;
    }

    /** Returns the access needed by a command or a query that the codecs of {@link RecipeMachine} have decoded. */
    public static RecipeAccess of(RecipeMessage request) {
        if (!(request instanceof Request known)) {
            throw new IllegalArgumentException(request.getClass().getName() + " is no command or query of the recipes");
        }
        return new RecipeAccess(
                known.touched(), known instanceof Command, known instanceof MessageTypes.Administrative);
    }

    /**
     * Returns the access needed by an encoded command. The buffer is not modified.
     *
     * @throws IllegalArgumentException if the command is malformed
     */
    public static RecipeAccess ofCommand(ByteBuffer encoded) {
        return of(Schema.CODEC.of(Command.class).decode(encoded));
    }

    /**
     * Returns the access needed by an encoded query. The buffer is not modified.
     *
     * @throws IllegalArgumentException if the query is malformed
     */
    public static RecipeAccess ofQuery(ByteBuffer encoded) {
        return of(Schema.CODEC.of(Query.class).decode(encoded));
    }

    /** Returns the access needed to watch this topic. The empty topic stands for a watch of all changes. */
    public static RecipeAccess ofTopic(String topic) {
        return new RecipeAccess(ClaimRules.Granted.isTopic(topic) ? List.of() : List.of(topic), false, false);
    }

    /**
     * The names of the recipes that the request accesses, without their kinds: {@code invoice/17} for
     * {@code lock/invoice/17}. For a request that lists names, this contains its prefix. For a request that may access
     * any name, it contains the empty string.
     */
    public List<String> names() {
        return names;
    }

    /** Whether the request is a command. Other requests only read. */
    public boolean isWrite() {
        return isWrite;
    }

    /** Whether the request revokes leases or sessions, or sets the quota. */
    public boolean isAdministrative() {
        return isAdministrative;
    }

    @Override
    public String toString() {
        return (isAdministrative ? "administer " : isWrite ? "write " : "read ") + LogSanitizer.printable(names);
    }
}
