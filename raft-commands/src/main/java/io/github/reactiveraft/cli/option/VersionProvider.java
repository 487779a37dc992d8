package io.github.reactiveraft.cli.option;

import java.util.Objects;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} prints. The release is in the manifest of the jar. */
public final class VersionProvider implements IVersionProvider {

    @Override
    public String[] getVersion() {
        String release = VersionProvider.class.getPackage().getImplementationVersion();
        return new String[] {
            "${ROOT-COMMAND-NAME} " + Objects.requireNonNullElse(release, "(not packaged)"), "Java " + Runtime.version()
        };
    }
}
