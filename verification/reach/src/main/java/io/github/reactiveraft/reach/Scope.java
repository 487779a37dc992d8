package io.github.reactiveraft.reach;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The code that is measured and mutated.
 *
 * @param prefix the beginning of all class names, which patterns and reports leave out
 * @param areas the rows of the report
 */
record Scope(String prefix, List<Area> areas) {

    /** The packages that decide a caller's outcome, or what is kept on disk. */
    static final Scope LIBRARY = new Scope(
            "io.github.reactiveraft.",
            List.of(
                    Area.ofPackage("core.protocol"),
                    Area.ofPackage("core.replicated"),
                    Area.ofPackage("core.runtime.internal.client"),
                    Area.ofPackage("core.runtime.internal.proposal"),
                    Area.ofPackage("core.runtime.internal.execution"),
                    Area.ofPackage("core.runtime.internal.forwarding"),
                    Area.ofPackage("core.runtime.internal.read"),
                    Area.ofPackage("core.runtime.internal.watch"),
                    Area.of(
                            "core.storage (recovery)",
                            "core.storage.internal.recovery.*",
                            "core.storage.internal.file.LastSync*",
                            "core.storage.internal.log.SegmentScan*",
                            "core.storage.internal.log.SegmentSequence*",
                            "core.storage.internal.journal.JournalScan*",
                            "core.storage.internal.journal.JournalReader*",
                            "core.storage.internal.journal.JournalReplay*",
                            "core.storage.internal.journal.SyncedEnd*"),
                    Area.ofPackage("api.session"),
                    Area.of(
                            "api.internal (tickets)",
                            "api.internal.ClientSessions*",
                            "api.internal.HeldTicket*",
                            "api.internal.OpenSession*",
                            "api.internal.RetryScope*"),
                    Area.ofPackage("tables.internal.machine"),
                    Area.ofPackage("tables.internal.client"),
                    Area.ofPackage("transport.rsocket.internal.client"),
                    Area.of("recipes (rules)", "recipes.*Rules", "recipes.*Rules$*")));

    /**
     * A package, or classes that belong together.
     *
     * @param name its name in reports
     * @param patterns names of classes, in which a star stands for any text
     */
    record Area(String name, List<String> patterns) {

        static Area of(String name, String... patterns) {
            return new Area(name, List.of(patterns));
        }

        static Area ofPackage(String name) {
            return of(name, name + ".*");
        }
    }

    /** The patterns of all areas, in the form that JaCoCo's agent takes. */
    String includes() {
        return areas.stream()
                .flatMap(area -> area.patterns().stream())
                .map(pattern -> prefix + pattern)
                .collect(Collectors.joining(":"));
    }
}
