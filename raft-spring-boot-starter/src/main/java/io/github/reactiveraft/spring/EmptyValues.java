package io.github.reactiveraft.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** An empty number, duration or flag gets its default. Without this, Spring Boot would report its name as unknown. */
final class EmptyValues implements ConfigurationPropertiesBindHandlerAdvisor {

    private static final ConfigurationPropertyName RAFT = ConfigurationPropertyName.of("raft");

    @Override
    public BindHandler apply(BindHandler others) {
        return new AbstractBindHandler(others) {
            @Override
            public void onFinish(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, @Nullable Object result)
                    throws Exception {
                ConfigurationProperty found = context.getConfigurationProperty();
                if (result == null
                        && RAFT.isAncestorOf(name)
                        && found != null
                        && found.getName().equals(name)) {
                    others.onSuccess(name, target, context, "");
                }
                super.onFinish(name, target, context, result);
            }
        };
    }
}
