package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.api.RaftException;
import java.lang.module.ModuleDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds libraries that do not fit together, and names their versions. A {@link LinkageError} on a thread of Netty would
 * only be logged, and whoever waits for that thread would wait for ever.
 */
public final class LibraryVersions {

    /** The classes are named by text, because any of them may be missing. */
    private static final List<Library> NETTY = List.of(
            new Library("netty-common", "io.netty.util.NetUtil"),
            new Library("netty-buffer", "io.netty.buffer.ByteBuf"),
            new Library("netty-transport", "io.netty.channel.Channel"),
            new Library("netty-handler", "io.netty.handler.ssl.SslProvider"));

    private static final List<Library> REACTOR = List.of(
            new Library("reactor-netty-core", "reactor.netty.Connection"),
            new Library("reactor-core", "reactor.core.Disposable"));

    private LibraryVersions() {}

    private record Library(String name, String className) {

        /** Empty if the jar does not tell, as after shading. */
        Optional<String> version() {
            try {
                Class<?> type = Class.forName(className, false, LibraryVersions.class.getClassLoader());
                return Optional.ofNullable(type.getPackage().getImplementationVersion())
                        .or(() -> Optional.ofNullable(type.getModule().getDescriptor())
                                .flatMap(ModuleDescriptor::rawVersion));
            } catch (ClassNotFoundException | LinkageError missing) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return name + " " + version().orElse("of an unknown version");
        }
    }

    /**
     * Creates something that uses the libraries for the first time.
     *
     * @throws RaftException.Fatal if Netty 4.1 is mixed with 4.2, or a class or method is missing
     */
    public static <T> T linked(Supplier<T> firstUse) {
        long lineCount = NETTY.stream()
                .flatMap(library -> library.version().stream())
                .filter(version -> version.matches("4\\.\\d\\..*"))
                .map(version -> version.substring(0, "4.1".length()))
                .distinct()
                .count();
        if (lineCount > 1) {
            throw mismatch("Netty 4.1 is mixed with Netty 4.2", null);
        }
        try {
            return firstUse.get();
        } catch (LinkageError failure) {
            throw mismatch(failure.toString(), failure);
        }
    }

    public static RaftException.Fatal mismatch(String symptom, @Nullable Throwable cause) {
        return new RaftException.Fatal(
                "The libraries on the class path do not fit together: " + symptom + ". Found " + describe(NETTY) + ", "
                        + describe(REACTOR) + ". Use Netty 4.1 with Reactor Netty 1.2, or Netty 4.2 with Reactor Netty"
                        + " 1.3 or later: import netty-bom and reactor-bom, or the BOM of Spring Boot",
                cause);
    }

    private static String describe(List<Library> libraries) {
        return libraries.stream().map(Library::toString).collect(Collectors.joining(", "));
    }
}
