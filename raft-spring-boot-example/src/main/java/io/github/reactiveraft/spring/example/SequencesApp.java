package io.github.reactiveraft.spring.example;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Starts one member of the service; see {@code application.yaml}. */
@SpringBootApplication(proxyBeanMethods = false)
public final class SequencesApp {

    private SequencesApp() {}

    public static void main(String[] arguments) {
        SpringApplication.run(SequencesApp.class, arguments);
    }
}
