package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.ServiceClient;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;

/**
 * Keeps the node or remote client open until the workers of consumers have handed over. Spring destroys their beans
 * before the {@link ServiceClient} that they use.
 */
record ConsumerHandOver(BeanFactory beans) implements DestructionAwareBeanPostProcessor {

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof ServiceClient;
    }

    /** A test slice has virtual time, which does not pass while this waits. */
    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
        if (bean instanceof ServiceClient client && !beans.containsBean(ClientRegistrar.TIMERS)) {
            client.awaitHandOver().block();
        }
    }
}
