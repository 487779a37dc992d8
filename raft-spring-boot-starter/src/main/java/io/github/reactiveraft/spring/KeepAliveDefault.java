package io.github.reactiveraft.spring;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/** A node has only daemon threads: without this, an application that has no web server would end after its start. */
final class KeepAliveDefault implements EnvironmentPostProcessor {

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (environment.containsProperty("raft.node") && environment.getProperty("raft.enabled", Boolean.class, true)) {
            // Spring Boot binds spring.main.keep-alive later, so that property wins.
            application.setKeepAlive(true);
        }
    }
}
