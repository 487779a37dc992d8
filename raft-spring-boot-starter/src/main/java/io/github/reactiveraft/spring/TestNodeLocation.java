package io.github.reactiveraft.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.util.FileSystemUtils;

/**
 * The directory and the address of the node of a test context. Spring keeps such contexts open for later tests, so two
 * that read the same {@code application.yaml} would want the same ones.
 */
final class TestNodeLocation implements DisposableBean {

    /** Static, like Spring's cache of contexts. */
    private static final Set<Object> IN_USE = ConcurrentHashMap.newKeySet();

    private final List<Object> own = new ArrayList<>();
    private @Nullable Path substitute;

    /** Reserves both until the context closes. If another context has one of them, returns a temporary directory. */
    Optional<Path> substituteFor(Path directory, String address) {
        if (reserve(directory.toAbsolutePath().normalize()) && (address.endsWith(":0") || reserve(address))) {
            return Optional.empty();
        }
        release();
        try {
            substitute = Files.createTempDirectory("raft-test-context");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return Optional.of(substitute);
    }

    @Override
    public void destroy() throws IOException {
        release();
        FileSystemUtils.deleteRecursively(substitute);
    }

    private boolean reserve(Object resource) {
        return IN_USE.add(resource) && own.add(resource);
    }

    private void release() {
        own.forEach(IN_USE::remove);
        own.clear();
    }
}
