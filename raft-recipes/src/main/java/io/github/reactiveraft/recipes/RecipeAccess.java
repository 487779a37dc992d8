package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import io.github.reactiveraft.recipes.MessageTypes.Request;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a request to the recipes touches, for a server that gives permissions by name. Immutable.
 *
 * <p>A client that is limited to some prefixes may send a request if each of its {@link #names} starts with one of
 * them. Requests about a session, such as a renewal or a release, have no names: whoever may write and knows the
 * numbers of a session can act for it.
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

    /** Of a command or a query that the codecs of {@link RecipeMachine} have decoded. */
    public static RecipeAccess of(RecipeMessage request) {
        if (!(request instanceof Request known)) {
            throw new IllegalArgumentException(request.getClass().getName() + " is no command or query of the recipes");
        }
        return new RecipeAccess(
                known.touched(), known instanceof Command, known instanceof MessageTypes.Administrative);
    }

    /** Of an encoded command; throws {@link IllegalArgumentException} if it is malformed. The buffer stays as it is. */
    public static RecipeAccess ofCommand(ByteBuffer encoded) {
        return of(Schema.CODEC.of(Command.class).decode(encoded));
    }

    /** Of an encoded query; throws {@link IllegalArgumentException} if it is malformed. The buffer stays as it is. */
    public static RecipeAccess ofQuery(ByteBuffer encoded) {
        return of(Schema.CODEC.of(Query.class).decode(encoded));
    }

    /** Of a watch of this topic. The empty topic stands for a watch of all changes. */
    public static RecipeAccess ofTopic(String topic) {
        return new RecipeAccess(ClaimRules.Granted.isTopic(topic) ? List.of() : List.of(topic), false, false);
    }

    /**
     * The names as applications give them, without their kinds. A listing has its prefix here, and a request that may
     * concern any name has the empty name.
     */
    public List<String> names() {
        return names;
    }

    /** Whether it is a command; otherwise it only reads. */
    public boolean isWrite() {
        return isWrite;
    }

    /** Whether it is a command that revokes, or sets the quota. */
    public boolean isAdministrative() {
        return isAdministrative;
    }

    @Override
    public String toString() {
        return (isAdministrative ? "administer " : isWrite ? "write " : "read ") + LogSanitizer.printable(names);
    }
}
