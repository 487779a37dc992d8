package io.github.reactiveraft.spring;

import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.FileSystemUtils;

/**
 * The directory and the address of the node of a test context. It stays away from the data and the members of the
 * application's own configuration. And Spring keeps contexts open for later tests, so two could want the same ones.
 */
final class TestNodeLocation implements DisposableBean {

    /** Static, like Spring's cache of contexts. */
    private static final Set<Object> IN_USE = ConcurrentHashMap.newKeySet();

    private final List<Object> own = new ArrayList<>();
    private @Nullable Path substitute;

    /**
     * Reserves the directory until the context closes; false if it is not the test's own, or another context has it.
     */
    boolean takes(Path directory, Environment environment) {
        return isSetByTest("raft.directory", environment)
                && reserve(directory.toAbsolutePath().normalize());
    }

    /** Likewise for the address. The application's own members count only if that is one, and it is not running. */
    boolean takes(String address, int memberCount, Environment environment) {
        boolean isAllowed = isSetByTest("raft.members", environment) || (memberCount == 1 && isFree(address));
        return isAllowed && (address.endsWith(":0") || reserve(address));
    }

    /** The sources of a test, and its arguments, come before the system properties. */
    private static boolean isSetByTest(String property, Environment environment) {
        ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            String origin = source.getUnderlyingSource() instanceof PropertySource<?> named ? named.getName() : "";
            if (origin.equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
                break;
            }
            if (source.getConfigurationProperty(name) != null
                    || source.getConfigurationProperty(name.append("[0]")) != null) {
                return !origin.equals("spring.application.json");
            }
        }
        return false;
    }

    private static boolean isFree(String address) {
        Endpoint endpoint = Endpoint.toListenOn(address);
        try (ServerSocket probe = new ServerSocket(endpoint.port(), 1, InetAddress.getByName(endpoint.host()))) {
            return probe.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    /** Deleted when the context closes. */
    Path temporaryDirectory() {
        try {
            substitute = Files.createTempDirectory("raft-test-context");
            return substitute;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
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
