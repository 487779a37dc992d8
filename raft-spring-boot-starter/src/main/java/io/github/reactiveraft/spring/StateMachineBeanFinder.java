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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/**
 * Finds what the cluster runs: the application's {@link Service} or {@link StateMachine} bean, or else its
 * {@link Codecs} bean, or else the service that {@code raft.service} names, or else the recipes. Hosts run all services
 * and the recipes.
 */
final class StateMachineBeanFinder {

    private final ConfigurableListableBeanFactory beans;
    private final @Nullable String name;
    private final boolean isServiceBean;
    private final boolean isHosting;
    private final boolean hostsRecipes;

    /** The value of {@code raft.service}; empty if it is not set. */
    private final String namedService;

    /** Creates no bean. */
    StateMachineBeanFinder(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.isHosting = HostingCondition.isOn(environment);
        this.hostsRecipes = isHosting
                && EnabledProperties.isOn(environment, "raft.hosting.recipes", true)
                && !RecipesCondition.areElsewhere(environment);
        this.name = isHosting ? null : onlyBean(beans);
        this.isServiceBean = name != null && !serviceBeans().isEmpty();
        this.namedService = environment.getProperty("raft.service", "").strip();
        require(
                namedService.isEmpty() || runsService(),
                "raft.service is set, but the bean '" + name + "' is for another state machine",
                "Remove one of them");
        require(
                !isHosting || !(NodeCondition.isBuilding() || AotDetector.useGeneratedArtifacts()),
                HostingCondition.PROPERTY + " does not work in an application that is processed ahead of time",
                "Build and run it without that");
    }

    private static @Nullable String onlyBean(ConfigurableListableBeanFactory beans) {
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
                services.size() > 1
                        ? "Declare all tables and commands in one Service, or set " + HostingCondition.PROPERTY
                                + "=true for a new cluster that runs several"
                        : "Keep one of them");
        return names.isEmpty() ? null : names.get(0);
    }

    private static List<String> namesOf(ConfigurableListableBeanFactory beans, Class<?> type) {
        return List.of(beans.getBeanNamesForType(type, true, false));
    }

    boolean isHosting() {
        return isHosting;
    }

    List<String> serviceBeans() {
        return namesOf(beans, Service.class);
    }

    /** @param host the bean that runs the groups, which Spring must destroy before the services */
    DeclaredGroups groups(String host, boolean withRecipes) {
        List<String> machines = namesOf(beans, StateMachine.class);
        require(
                machines.isEmpty(),
                "A host needs a new state machine for each replica, so it cannot run the beans " + machines,
                "Add a kind in RaftCustomizer.host instead, or remove " + HostingCondition.PROPERTY);
        Map<String, Service> services = new TreeMap<>();
        for (String bean : serviceBeans()) {
            services.put(bean, beans.getBean(bean, Service.class));
            beans.registerDependentBean(bean, host);
        }
        DeclaredGroups groups = new DeclaredGroups(services, withRecipes);
        require(
                namedService.isEmpty() || groups.kinds().containsKey(namedService),
                "A host needs the handlers of the service '" + namedService + "', but there is no Service bean for it",
                "Declare one, or remove raft.service");
        return groups;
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

    /** A single group would take the keys of all shards, and could never be split. */
    void requireNoShards() {
        require(
                !isServiceBean || service().shards() == 1,
                "The service in the bean '" + name + "' has shards, which need hosts",
                "Set " + HostingCondition.PROPERTY + "=true for a new cluster, or remove shards(…)");
    }

    boolean hasBean() {
        return name != null || !serviceBeans().isEmpty();
    }

    boolean runsRecipes() {
        return isHosting ? hostsRecipes : typeArguments()[0].resolve() == RecipeMessage.class;
    }

    boolean runsService() {
        return isHosting ? hasBean() || !namedService.isEmpty() : typeArguments()[0].resolve() == ServiceMessage.class;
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
