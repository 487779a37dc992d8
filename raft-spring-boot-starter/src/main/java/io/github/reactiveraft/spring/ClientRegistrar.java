package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.checked;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Scheduler;

/**
 * Registers the clients of the application's groups: for each service a {@link ServiceClient} and
 * {@link ServerSentEvents}, qualified by its bean's name, the {@link RecordClient} of a record machine, and on hosts
 * the {@link RaftClient} of a state machine. They come from static methods, because a build ahead of time cannot keep a
 * lambda.
 */
final class ClientRegistrar implements ImportBeanDefinitionRegistrar {

    /** The name of a {@link Scheduler} bean that replaces real time, as in the test slice. */
    static final String TIMERS = "raftServiceTimers";

    static final String MACHINE_CLIENT = "raftMachineClient";

    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;

    ClientRegistrar(Environment environment, BeanFactory beans) {
        this.environment = environment;
        this.beans = (ConfigurableListableBeanFactory) beans;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
        StateMachineBeanFinder machine = new StateMachineBeanFinder(beans, environment);
        if (machine.isHosting() && machine.hasCodecsBean()) {
            RootBeanDefinition client = definition(RaftClient.class, Clients.class, "machine", DeclaredGroups.MACHINE);
            client.setLazyInit(true);
            registry.registerBeanDefinition(MACHINE_CLIENT, client);
        }
        if (machine.runsRecords() && beans.getBeanNamesForType(RecordClient.class, true, false).length == 0) {
            String raft = machine.isHosting() ? MACHINE_CLIENT : RaftAutoConfiguration.CLIENT;
            registry.registerBeanDefinition(
                    RecordClientNeed.BEAN, definition(RecordClient.class, Clients.class, "records", raft));
        }
        if (!machine.runsService()) {
            return;
        }
        boolean hasOwnClient =
                !machine.isHosting() && beans.getBeanNamesForType(ServiceClient.class, true, false).length > 0;
        List<String> services =
                machine.serviceBeans().isEmpty() ? List.of(machine.namedService()) : machine.serviceBeans();
        for (String service : services) {
            String suffix = machine.isHosting() ? "." + service : "";
            String client = hasOwnClient ? "" : "raftServiceClient" + suffix;
            if (!hasOwnClient) {
                registry.registerBeanDefinition(
                        client, qualified(service, definition(ServiceClient.class, Clients.class, "service", service)));
            }
            if (ClassUtils.isPresent("org.springframework.http.codec.ServerSentEvent", beans.getBeanClassLoader())) {
                registry.registerBeanDefinition(
                        "raftServerSentEvents" + suffix,
                        qualified(service, definition(ServerSentEvents.class, Web.class, "events", client)));
            }
        }
    }

    private static RootBeanDefinition definition(Class<?> type, Class<?> factory, String method, String argument) {
        RootBeanDefinition definition = new RootBeanDefinition(factory);
        definition.setUniqueFactoryMethodName(method);
        definition.getConstructorArgumentValues().addIndexedArgumentValue(0, argument);
        definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
        definition.setTargetType(ResolvableType.forClass(type));
        definition.setDependsOn(RaftAutoConfiguration.CLIENT);
        // A bean of the application wins where no qualifier is given.
        definition.setFallback(true);
        return definition;
    }

    private static RootBeanDefinition qualified(String qualifier, RootBeanDefinition definition) {
        definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, qualifier));
        return definition;
    }

    private static Scheduler timers(BeanFactory beans) {
        return beans.containsBean(TIMERS) ? beans.getBean(TIMERS, Scheduler.class) : SharedSchedulers.timers();
    }

    static final class Clients {

        private Clients() {}

        static RaftClient<?, ?, ?> machine(
                String group, ConfigurableListableBeanFactory beans, Environment environment) {
            return beans.getBean(RaftAutoConfiguration.CLIENT, HostClient.class)
                    .group(group, new StateMachineBeanFinder(beans, environment).codecs());
        }

        /** @param raft the name of the {@code RaftClient} bean that the result wraps */
        @SuppressWarnings("unchecked") // The group runs a record machine.
        static RecordClient records(String raft, ConfigurableListableBeanFactory beans) {
            return RecordClient.of((RaftClient<Command<?>, Query<?>, ServiceMessage>) beans.getBean(raft));
        }

        /** @param name that of a {@link Service} bean, or else of the service */
        @SuppressWarnings("unchecked") // The cluster runs a service.
        static ServiceClient service(String name, ConfigurableListableBeanFactory beans) {
            Object client = beans.getBean(RaftAutoConfiguration.CLIENT);
            if (!(client instanceof HostClient hosts)) {
                return ServiceClient.of(
                        (RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>) client, timers(beans));
            }
            if (beans.containsLocalBean(name) && beans.isTypeMatch(name, Service.class)) {
                Service service = beans.getBean(name, Service.class);
                return service.client(hosts, service.name(), timers(beans));
            }
            return ServiceClient.of(
                    checked("raft.service", () -> hosts.group(name, ServiceMessage.codecs())), timers(beans));
        }
    }

    /** A class of its own, because it needs spring-web. */
    static final class Web {

        private Web() {}

        /** @param client the name of its bean; empty for that of the application */
        static ServerSentEvents events(String client, BeanFactory beans, WatchShutdown watches) {
            return new ServerSentEvents(
                    client.isEmpty() ? beans.getBean(ServiceClient.class) : beans.getBean(client, ServiceClient.class),
                    WebJson.of(beans),
                    timers(beans),
                    watches.ended());
        }
    }
}
