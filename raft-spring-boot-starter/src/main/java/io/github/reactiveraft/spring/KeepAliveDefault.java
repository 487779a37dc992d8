package io.github.reactiveraft.spring;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/**
 * A node has only daemon threads: without this, an application that has no web server would end after its start. It is
 * a listener, because {@code EnvironmentPostProcessor} is in different packages in Spring Boot 3 and 4.
 */
final class KeepAliveDefault implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        if (EnabledProperties.isStarterOn(event.getEnvironment()) && NodeCondition.isNode(event.getEnvironment())) {
            // Spring Boot binds spring.main.keep-alive later, so that property wins.
            event.getSpringApplication().setKeepAlive(true);
        }
    }
}
