package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.require;
import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/**
 * Finds what the cluster runs: the application's {@link Service} or {@link StateMachine} bean, or else its
 * {@link Codecs} bean, or else the service that {@code raft.service} names, or else its only {@link RecordMachine} bean
 * if it needs a client for that, or else the recipes. Hosts run all services, the state machine and the recipes.
 */
final class StateMachineBeanFinder {

    private static final Logger LOG = LoggerFactory.getLogger(StateMachineBeanFinder.class);

    private final ConfigurableListableBeanFactory beans;
    /** The only such bean; on hosts, the only one beside the services. */
    private final @Nullable String name;

    private final boolean isServiceBean;
    private final boolean isRecordBean;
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
        this.namedService = environment.getProperty("raft.service", "").strip();
        String other = isHosting ? beanBesideServices(beans) : onlyBean(beans);
        // The starter runs a RecordMachine bean only as a last choice, and if the application needs a client for it.
        List<String> records = namesOf(beans, RecordMachine.class);
        this.isRecordBean = other == null
                && records.size() == 1
                && namesOf(beans, Codecs.class).isEmpty()
                && (isHosting || namedService.isEmpty())
                && RecordClientNeed.isLeftToStarter(beans);
        this.name = isRecordBean ? records.get(0) : other;
        this.isServiceBean = name != null && serviceBeans().contains(name);
        require(
                namedService.isEmpty() || runsService(),
                "raft.service is set, but the bean '" + name + "' is for another state machine",
                "Remove one of them");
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
                "A single node runs one service or state machine, but there are the beans " + names,
                services.isEmpty() ? "Keep one of them" : HostingCondition.ACTION);
        return names.isEmpty() ? null : names.get(0);
    }

    /** A remote client may have several, for groups that it calls through the {@code HostClient}. */
    private static @Nullable String beanBesideServices(ConfigurableListableBeanFactory beans) {
        List<String> machines = namesOf(beans, StateMachine.class);
        List<String> names = machines.isEmpty() ? namesOf(beans, Codecs.class) : machines;
        return names.size() == 1 ? names.get(0) : null;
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

    String namedService() {
        return namedService;
    }

    /** The kind of a single node's group. */
    String kind() {
        return serviceName().orElse(runsRecipes() ? DeclaredGroups.RECIPES : DeclaredGroups.MACHINE);
    }

    /** The kinds that are services. */
    Set<String> serviceKinds() {
        return isHosting
                ? serviceBeans().stream()
                        .map(bean -> beans.getBean(bean, Service.class).name())
                        .collect(Collectors.toSet())
                : Set.of(kind());
    }

    /** On a host, before any bean is created. */
    void instantiateForEachReplica() {
        List<String> machines = namesOf(beans, StateMachine.class);
        require(
                machines.size() <= 1,
                "A host runs one StateMachine bean, but there are " + machines,
                "Keep one of them, and add the others as kinds in RaftCustomizer.host");
        for (String bean : machines) {
            Class<?> command = typeArguments()[0].resolve();
            require(
                    command != ServiceMessage.class && command != RecipeMessage.class,
                    "A host makes the state machines of services and of the recipes itself, but the bean '" + bean
                            + "' is one",
                    "Replace it with the Service bean, or remove it if it is the recipes");
            ReplicaScope.applyTo(beans, bean);
        }
    }

    /** @param host the bean that runs the groups, which Spring must destroy before the beans that they use */
    DeclaredGroups groups(String host, boolean withRecipes) {
        Map<String, Service> services = new TreeMap<>();
        for (String bean : serviceBeans()) {
            services.put(bean, beans.getBean(bean, Service.class));
            beans.registerDependentBean(bean, host);
        }
        boolean hasMachine = isRecordBean || !namesOf(beans, StateMachine.class).isEmpty();
        if (hasMachine) {
            // The first instance creates what the others inject, so that no replica waits for Spring's lock.
            codecs();
            beans.registerDependentBean(requireNonNull(name), host);
        }
        DeclaredGroups groups = new DeclaredGroups(services, hasMachine ? this::machine : null, withRecipes);
        require(
                namedService.isEmpty() || groups.kinds().containsKey(namedService),
                "A host needs the handlers of the service '" + namedService + "', but there is no Service bean for it",
                "Declare one, or remove raft.service");
        return groups;
    }

    Codecs<?, ?, ?> codecs() {
        if (isRecordBean) {
            return beans.getBean(requireNonNull(name), RecordMachine.class).machine();
        }
        if (hasCodecsBean()) {
            return (Codecs<?, ?, ?>) ReplicaScope.instanceOf(beans, requireNonNull(name));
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
        List<String> unused = name == null ? namesOf(beans, RecordMachine.class) : List.of();
        if (!unused.isEmpty()) {
            LOG.warn(
                    "This node runs the recipes, and not the RecordMachine {}. To run that, inject a RecordClient"
                            + " into a bean, and use a directory in which the recipes have not run",
                    unused);
        }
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
                "Set " + HostingCondition.PROPERTY + "=true if the service has no data yet, or remove shards(…)");
    }

    /** Whether the bean is a {@link RecordMachine}, or a state machine that one has made. */
    boolean runsRecords() {
        ResolvableType[] types = typeArguments();
        return types[0].resolve() == Command.class && types[2].resolve() == ServiceMessage.class;
    }

    boolean isRecordBean() {
        return isRecordBean;
    }

    boolean hasBean() {
        return isRecordBean
                || !serviceBeans().isEmpty()
                || !namesOf(beans, isHosting ? StateMachine.class : Codecs.class)
                        .isEmpty();
    }

    boolean runsRecipes() {
        return isHosting ? hostsRecipes : typeArguments()[0].resolve() == RecipeMessage.class;
    }

    boolean runsService() {
        return isHosting
                ? !serviceBeans().isEmpty() || !namedService.isEmpty()
                : typeArguments()[0].resolve() == ServiceMessage.class;
    }

    /**
     * Gives a bean, if it exists, a type with the machine's arguments. Otherwise Spring would inject it whatever
     * arguments are asked for.
     */
    void parameterize(String bean, Class<?> type) {
        if (!beans.containsBeanDefinition(bean)) {
            return;
        }
        ((RootBeanDefinition) beans.getBeanDefinition(bean))
                .setTargetType(
                        type.getTypeParameters().length == 0
                                ? ResolvableType.forClass(type)
                                : ResolvableType.forClassWithGenerics(type, typeArguments()));
        if (name != null) {
            beans.registerDependentBean(name, bean);
        }
    }

    /** From now on, each call of {@link #machine} makes a new one. */
    void makePrototype() {
        if (hasCodecsBean() && !isRecordBean) {
            beans.getBeanDefinition(requireNonNull(name)).setScope(BeanDefinition.SCOPE_PROTOTYPE);
        }
    }

    boolean hasCodecsBean() {
        return name != null && !isServiceBean;
    }

    private Service service() {
        return beans.getBean(requireNonNull(name), Service.class);
    }

    private ResolvableType[] typeArguments() {
        if (isRecordBean) {
            var codecs = new ParameterizedTypeReference<Codecs<Command<?>, Query<?>, ServiceMessage>>() {};
            return ResolvableType.forType(codecs).getGenerics();
        }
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
