package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of snapshot files. */
public final class SnapshotName {

    private static final String END = ".snap";
    private static final Pattern NAME = Pattern.compile("snapshot-(\\d{19})-(\\d{19})\\.snap");

    private SnapshotName() {}

    /** The name of an adopted snapshot. */
    public static String of(EntryId lastIncluded) {
        return stem(lastIncluded) + END;
    }

    /** The name of a staged snapshot of this node's own state. */
    static String own(EntryId lastIncluded) {
        return stem(lastIncluded) + ".own" + AtomicFile.TEMPORARY;
    }

    /** The name of a staged snapshot from another member. */
    public static String received(EntryId lastIncluded) {
        return stem(lastIncluded) + ".received" + AtomicFile.TEMPORARY;
    }

    /** The temporary name of a rewritten snapshot, until it replaces the adopted one. */
    static String rewritten(EntryId lastIncluded, long attempt) {
        return stem(lastIncluded) + ".rewritten-" + attempt + AtomicFile.TEMPORARY;
    }

    /** The name of a damaged snapshot that was put aside. */
    static String damaged(EntryId lastIncluded) {
        return of(lastIncluded) + ".damaged";
    }

    /** The last entry of the adopted snapshot with this name; empty for any other file. */
    public static Optional<EntryId> id(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            EntryId id = new EntryId(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
            return id.equals(EntryId.NONE) ? Optional.empty() : Optional.of(id);
        } catch (IllegalArgumentException e) {
            // This storage never writes such numbers.
            return Optional.empty();
        }
    }

    /** Whether a file is an adopted, staged or damaged snapshot that ends before this index. */
    static boolean isBefore(String name, long index) {
        int dot = name.indexOf('.');
        return dot >= 0
                && id(name.substring(0, dot) + END)
                        .filter(id -> id.index() < index)
                        .isPresent();
    }

    private static String stem(EntryId id) {
        return String.format(Locale.ROOT, "snapshot-%019d-%019d", id.term(), id.index());
    }
}
