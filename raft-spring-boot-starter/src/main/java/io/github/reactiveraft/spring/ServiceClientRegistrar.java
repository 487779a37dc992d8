package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.checked;

import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;
import reactor.core.scheduler.Scheduler;

/**
 * On hosts, registers a {@link ServiceClient} and {@link ServerSentEvents} for each service, qualified by its bean's
 * name.
 */
final class ServiceClientRegistrar implements ImportBeanDefinitionRegistrar {

    /** The name of a {@link Scheduler} bean that replaces real time, as in the test slice. */
    static final String TIMERS = "raftServiceTimers";

    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;

    ServiceClientRegistrar(Environment environment, BeanFactory beans) {
        this.environment = environment;
        this.beans = (ConfigurableListableBeanFactory) beans;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
        if (!HostingCondition.isOn(environment)) {
            return;
        }
        StateMachineBeanFinder machine = new StateMachineBeanFinder(beans, environment);
        for (String bean : machine.serviceBeans()) {
            register(registry, bean, () -> {
                Service service = beans.getBean(bean, Service.class);
                return service.client(hosts(), service.name(), timers());
            });
        }
        if (machine.serviceBeans().isEmpty()) {
            machine.serviceName()
                    .ifPresent(name -> register(
                            registry,
                            name,
                            () -> ServiceClient.of(
                                    checked("raft.service", () -> hosts().group(name, ServiceMessage.codecs())),
                                    timers())));
        }
    }

    private void register(BeanDefinitionRegistry registry, String qualifier, Supplier<ServiceClient> client) {
        String name = "raftServiceClient." + qualifier;
        registry.registerBeanDefinition(name, qualified(ServiceClient.class, qualifier, client));
        if (ClassUtils.isPresent("org.springframework.http.codec.ServerSentEvent", beans.getBeanClassLoader())) {
            // As an Object, because Spring inspects the methods of this class, also without spring-web.
            Supplier<Object> events = () -> new ServerSentEvents(
                    beans.getBean(name, ServiceClient.class),
                    WebJson.of(beans),
                    timers(),
                    beans.getBean(WatchShutdown.class).ended());
            registry.registerBeanDefinition(
                    "raftServerSentEvents." + qualifier, qualified(ServerSentEvents.class, qualifier, events));
        }
    }

    private static RootBeanDefinition qualified(Class<?> type, String qualifier, Supplier<?> instance) {
        RootBeanDefinition definition = new RootBeanDefinition(type);
        definition.setInstanceSupplier(instance);
        definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, qualifier));
        definition.setDependsOn(RaftAutoConfiguration.CLIENT);
        // A bean of the application wins where no qualifier is given.
        definition.setFallback(true);
        return definition;
    }

    private HostClient hosts() {
        return beans.getBean(RaftAutoConfiguration.CLIENT, HostClient.class);
    }

    private Scheduler timers() {
        return beans.containsBean(TIMERS) ? beans.getBean(TIMERS, Scheduler.class) : SharedSchedulers.timers();
    }
}
