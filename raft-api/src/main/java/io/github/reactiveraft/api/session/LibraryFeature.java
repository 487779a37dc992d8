package io.github.reactiveraft.api.session;

import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The table of the features that an earlier release would not understand, with the feature level that each needs and
 * the release that brought that level. The latest level, the command versions of the library's state machines and the
 * possible rollbacks follow from it. A released row never changes.
 */
public enum LibraryFeature {
    CLUSTER_ID(1, "0.3", Part.NODES),
    REVOCATIONS_AND_TRANSACTIONS(1, "0.3", Part.RECIPES),
    DIGEST_OF_ALL_VALUES(2, "0.4", Part.RECIPES),
    EXPIRY_IN_STEPS(2, "0.4", Part.RECIPES),
    LOGGED_WRITES(2, "0.4", Part.SERVICES),
    FULL_GROUP_SPECS(2, "0.4", Part.HOSTS),
    COMPACT_KEYS(3, "0.5", Part.SERVICES),
    PARALLEL_EFFECTS(3, "0.5", Part.SERVICES),
    SUSPENSION_AFTER_ROLLBACK(3, "0.5", Part.SERVICES),
    CONFLICTS_OF_FAILED_ROWS(3, "0.5", Part.SERVICES),
    JOURNAL(3, "0.5", Part.HOSTS),
    FORMER_NAMES(3, "0.5", Part.HOSTS),
    LEADER_ZONES(4, "0.6", Part.HOSTS),
    WIDE_DELIVERY_WINDOW(4, "0.6", Part.SERVICES),
    FORMER_KEYS_ARE_ONLY_READ(4, "0.6", Part.SERVICES),
    IMPORT_OF_ROWS(4, "0.6", Part.SERVICES),
    PAUSED_RESTORE(4, "0.6", Part.SERVICES);

    /** All releases in their order. The last is this one. */
    public static final List<String> RELEASES = List.of("0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "0.7");

    public static final int LATEST_LEVEL = highestLevel(any -> true);

    /** What has a feature. */
    public enum Part {
        NODES,
        HOSTS,
        SERVICES,
        RECIPES;

        /** The command version that a level allows. A level without a feature of this part leaves it as it is. */
        public int versionAt(int level) {
            return Stream.of(LibraryFeature.values())
                    .filter(feature -> feature.part == this && feature.level <= level)
                    .mapToInt(LibraryFeature::version)
                    .reduce(1, Math::max);
        }
    }

    private final int level;
    private final String release;
    private final Part part;

    LibraryFeature(int level, String release, Part part) {
        this.level = level;
        this.release = release;
        this.part = part;
    }

    public int level() {
        return level;
    }

    /** The command version that switches it on. That of the recipes is one ahead, because they changed at level 1. */
    public int version() {
        return part == Part.RECIPES ? level + 1 : level;
    }

    /** The highest level that a release has; 0 if it is not one of {@link #RELEASES}. */
    public static int levelOf(String release) {
        return highestLevel(feature -> RELEASES.indexOf(feature.release) <= RELEASES.indexOf(release));
    }

    /** The last release that lacks the latest level. */
    public static String lastReleaseBelowLatestLevel() {
        return RELEASES.stream()
                .filter(release -> levelOf(release) < LATEST_LEVEL)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /** The lowest level at which a state machine allows the version that is in force. The log has only the version. */
    public static int levelInUse(boolean hasClusterId, int versionInForce, IntUnaryOperator versionAt) {
        return IntStream.range(hasClusterId ? CLUSTER_ID.level : 0, LATEST_LEVEL)
                .filter(level -> versionAt.applyAsInt(level) >= versionInForce)
                .findFirst()
                .orElse(LATEST_LEVEL);
    }

    private static int highestLevel(Predicate<LibraryFeature> filter) {
        return Stream.of(values())
                .filter(filter)
                .mapToInt(LibraryFeature::level)
                .reduce(0, Math::max);
    }
}
