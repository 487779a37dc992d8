package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.recipes.Recipes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** What happens when the shutdown begins, before the web server and the executors wait for their work. */
final class Shutdown implements ApplicationListener<ContextClosedEvent>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final OpenWatches watches;

    Shutdown(ConfigurableApplicationContext context, OpenWatches watches) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.watches = watches;
    }

    /** Before listeners that wait, such as the one for {@code @Scheduled}. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (!context.equals(event.getApplicationContext())) {
            return;
        }
        closeSessionsLast();
        watches.end();
        if (beans.getSingleton(RaftAutoConfiguration.CLIENT) instanceof RaftNode<?, ?, ?> node) {
            handOver(node);
        }
    }

    /** The process may be killed before it gets to close the node, if something else holds up the shutdown. */
    private static void handOver(RaftNode<?, ?, ?> node) {
        if (node.status().role() == Role.LEADER) {
            node.transferLeadership()
                    .subscribe(
                            leader -> {},
                            failure -> LOG.debug("node={} leads until it closes: {}", node.id(), failure.toString()));
        }
    }

    /**
     * Any bean may wait for its tasks when it is destroyed, and these may hold locks that the bean knows nothing of. So
     * all such beans become dependents, in the order in which Spring would destroy them. The exceptions are the beans
     * that the node needs itself.
     */
    private void closeSessionsLast() {
        List<String> newestFirst = new ArrayList<>(List.of(beans.getSingletonNames()));
        Collections.reverse(newestFirst);
        List<String> last = newestFirst.stream()
                .filter(name ->
                        beans.getSingleton(name) instanceof Recipes || beans.getSingleton(name) instanceof RaftClient)
                .toList();
        Set<String> needed = new HashSet<>();
        last.forEach(name -> addWithDependencies(name, needed));
        for (String name : newestFirst) {
            if (!needed.contains(name) && hasDestruction(name)) {
                last.forEach(session -> beans.registerDependentBean(session, name));
            }
        }
    }

    private void addWithDependencies(String name, Set<String> found) {
        if (found.add(name)) {
            for (String dependency : beans.getDependenciesForBean(name)) {
                addWithDependencies(dependency, found);
            }
        }
    }

    /** Other beans stay where they are, so that a running task can still look them up. */
    private boolean hasDestruction(String name) {
        Object bean = beans.getSingleton(name);
        if (bean == null
                || !beans.containsBeanDefinition(name)
                || !(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
            return false;
        }
        String method = definition.getDestroyMethodName();
        boolean hasMethod = AbstractBeanDefinition.INFER_METHOD.equals(method)
                ? ClassUtils.hasMethod(bean.getClass(), "close") || ClassUtils.hasMethod(bean.getClass(), "shutdown")
                : StringUtils.hasText(method);
        return hasMethod
                || bean instanceof DisposableBean
                || bean instanceof AutoCloseable
                || !definition.getExternallyManagedDestroyMethods().isEmpty();
    }
}
