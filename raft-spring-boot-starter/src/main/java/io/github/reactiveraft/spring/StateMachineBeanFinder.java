package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.require;
import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/**
 * Finds what the cluster runs: the application's {@link Service} or {@link StateMachine} bean, or else its
 * {@link Codecs} bean, or else the service that {@code raft.service} names, or else the recipes.
 */
final class StateMachineBeanFinder {

    private final ConfigurableListableBeanFactory beans;
    private final @Nullable String name;
    private final boolean isServiceBean;

    /** The value of {@code raft.service}; empty if it is not set. */
    private final String namedService;

    /** Creates no bean. */
    StateMachineBeanFinder(ConfigurableListableBeanFactory beans, Environment environment) {
        List<String> services = namesOf(beans, Service.class);
        List<String> names = Stream.concat(services.stream(), namesOf(beans, StateMachine.class).stream())
                .toList();
        if (names.isEmpty()) {
            names = namesOf(beans, Codecs.class);
        }
        require(
                names.size() <= 1,
                "A cluster has one " + (services.isEmpty() ? "" : "service or ")
                        + "state machine, but there are the beans " + names,
                services.size() > 1 ? "Declare all tables and commands in one Service" : "Keep one of them");
        this.beans = beans;
        this.name = names.isEmpty() ? null : names.get(0);
        this.isServiceBean = !services.isEmpty();
        this.namedService = environment.getProperty("raft.service", "").strip();
        require(
                namedService.isEmpty() || runsService(),
                "raft.service is set, but the bean '" + name + "' is for another state machine",
                "Remove one of them");
    }

    private static List<String> namesOf(ConfigurableListableBeanFactory beans, Class<?> type) {
        return List.of(beans.getBeanNamesForType(type, true, false));
    }

    Codecs<?, ?, ?> codecs() {
        if (hasCodecsBean()) {
            return beans.getBean(requireNonNull(name), Codecs.class);
        }
        return runsService() ? ServiceMessage.codecs() : new RecipeMachine();
    }

    StateMachine<?, ?, ?> machine() {
        if (isServiceBean) {
            return service().machine();
        }
        require(
                name != null || namedService.isEmpty(),
                "A node needs the handlers of the service '" + namedService + "', but there is no Service bean",
                "Declare a Service bean, or set raft.seeds instead of raft.node");
        if (codecs() instanceof StateMachine<?, ?, ?> machine) {
            return machine;
        }
        throw new RaftStartException(
                "A node needs a StateMachine, but the bean '" + name + "' has only Codecs",
                "Declare a StateMachine bean, or set raft.seeds instead of raft.node",
                null);
    }

    /** The name of the {@link Service} bean, or else the value of {@code raft.service}. */
    Optional<String> serviceName() {
        if (!isServiceBean) {
            return Optional.of(namedService).filter(given -> !given.isEmpty());
        }
        String own = service().name();
        require(
                namedService.isEmpty() || namedService.equals(own),
                "raft.service is '" + namedService + "', but the bean '" + name + "' is the service '" + own + "'",
                "Remove raft.service");
        return Optional.of(own);
    }

    boolean hasBean() {
        return name != null;
    }

    boolean runsRecipes() {
        return typeArguments()[0].resolve() == RecipeMessage.class;
    }

    boolean runsService() {
        return typeArguments()[0].resolve() == ServiceMessage.class;
    }

    /** Gives a bean the machine's type arguments. Otherwise Spring would inject it whatever arguments are asked for. */
    void parameterize(String bean, Class<?> type) {
        RootBeanDefinition definition = (RootBeanDefinition) beans.getBeanDefinition(bean);
        definition.setTargetType(ResolvableType.forClassWithGenerics(type, typeArguments()));
        if (name != null) {
            beans.registerDependentBean(name, bean);
        }
    }

    /** From now on, each call of {@link #machine} makes a new one. */
    void makePrototype() {
        if (hasCodecsBean()) {
            beans.getBeanDefinition(requireNonNull(name)).setScope(BeanDefinition.SCOPE_PROTOTYPE);
        }
    }

    private boolean hasCodecsBean() {
        return name != null && !isServiceBean;
    }

    private Service service() {
        return beans.getBean(requireNonNull(name), Service.class);
    }

    private ResolvableType[] typeArguments() {
        if (isServiceBean || (name == null && !namedService.isEmpty())) {
            ResolvableType message = ResolvableType.forClass(ServiceMessage.class);
            return new ResolvableType[] {message, message, message};
        }
        ResolvableType type = ResolvableType.forClass(name == null ? RecipeMachine.class : beans.getType(name));
        if (name != null && beans.containsBeanDefinition(name)) {
            // A factory method may declare arguments that the class leaves open.
            ResolvableType declared = beans.getMergedBeanDefinition(name).getResolvableType();
            type = Codecs.class.isAssignableFrom(declared.toClass()) ? declared : type;
        }
        return type.as(Codecs.class).getGenerics();
    }
}
