package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.config.internal.Setting;
import java.util.Map;

/** The names that some flags had in release 0.2. Scripts that use them have to keep working. */
final class LegacyFlags {

    static final Map<Setting, String> ALIASES = Map.of(
            Setting.NODE, "--id",
            Setting.MEMBERS, "--peers",
            Setting.DIRECTORY, "--data",
            Setting.READMIT_EMPTY_MEMBERS, "--refill-empty-disks");

    private LegacyFlags() {}
}
