package io.github.reactiveraft.spring;

import io.github.reactiveraft.config.internal.Setting;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Spring Boot reports every property as unknown that it has not bound. That must not include an empty number, duration
 * or flag, which gets its default, nor what {@link NodeProperties} reads.
 */
final class KnownProperties implements ConfigurationPropertiesBindHandlerAdvisor {

    private static final ConfigurationPropertyName RAFT = ConfigurationPropertyName.of("raft");

    @Override
    public BindHandler apply(BindHandler others) {
        return new AbstractBindHandler(others) {
            @Override
            public void onFinish(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, @Nullable Object result)
                    throws Exception {
                if (RAFT.equals(name)) {
                    Stream.of(Setting.values())
                            .map(setting -> RAFT.append(setting.key()))
                            .filter(property -> hasOneValue(context, property))
                            .forEach(property -> others.onSuccess(property, Bindable.of(String.class), context, ""));
                }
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

    /** A list in its place must be reported. */
    private static boolean hasOneValue(BindContext context, ConfigurationPropertyName name) {
        return StreamSupport.stream(context.getSources().spliterator(), false)
                .anyMatch(source -> source.getConfigurationProperty(name) != null);
    }
}
