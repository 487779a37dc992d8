package io.github.reactiveraft.spring.seats;

import io.github.reactiveraft.tables.Service;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

/** Starts one member of the box office; see {@code seats.yaml}. */
// snippet: application
@SpringBootApplication(proxyBeanMethods = false)
public final class SeatsApp {

    public static void main(String[] arguments) {
        new SpringApplicationBuilder(SeatsApp.class)
                .properties("spring.config.name=seats")
                .run(arguments);
    }

    @Bean
    Service boxOffice() {
        return BoxOffice.SERVICE;
    }
}
// end
