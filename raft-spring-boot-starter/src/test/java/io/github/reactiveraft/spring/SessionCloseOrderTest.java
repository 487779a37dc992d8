package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.Recipes;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolExecutorFactoryBean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import reactor.core.publisher.Mono;

/** No lock passes on while Spring waits for work that may hold it. */
@Tag("slow")
class SessionCloseOrderTest extends ApplicationFixture {

    private static final List<String> SEEN = new CopyOnWriteArrayList<>();
    private static final String[] ALL_HELD = {"pool held", "scheduler held", "made held", "worker held"};

    /** They are created before the recipes and know nothing of them, so Spring would destroy them later. */
    static class Executors {
        @Bean
        ThreadPoolTaskExecutor pool() {
            return waiting(new ThreadPoolTaskExecutor());
        }

        @Bean
        ThreadPoolTaskScheduler scheduler() {
            return waiting(new ThreadPoolTaskScheduler());
        }

        @Bean
        ThreadPoolExecutorFactoryBean made() {
            return waiting(new ThreadPoolExecutorFactoryBean());
        }

        @Bean
        Worker worker() {
            return new Worker();
        }

        private static <T extends ExecutorConfigurationSupport> T waiting(T executor) {
            executor.setWaitForTasksToCompleteOnShutdown(true);
            executor.setAwaitTerminationSeconds(60);
            return executor;
        }
    }

    /** No executor, but it finishes its work when it is destroyed. */
    static class Worker {
        private Runnable rest = () -> {};

        @PreDestroy
        void finish() {
            rest.run();
        }
    }

    @BeforeEach
    void forget() {
        SEEN.clear();
    }

    /** Gives every bean work that goes on after the bean was told to end, and that looks the recipes up only then. */
    private static Lease beginWork(BeanFactory beans) {
        Lease lease = requireNonNull(
                beans.getBean(Recipes.class).lock("job").acquire().block(LIMIT));
        Consumer<String> work = name -> SEEN.add(beans.getBean(Recipes.class)
                .lock("next")
                .guard(Mono.fromSupplier(() -> name + (lease.isHeld() ? " held" : " lost")))
                .block(LIMIT));
        afterShutdown(beans.getBean(ThreadPoolTaskExecutor.class).getThreadPoolExecutor(), () -> work.accept("pool"));
        afterShutdown(
                beans.getBean(ThreadPoolTaskScheduler.class).getScheduledExecutor(), () -> work.accept("scheduler"));
        afterShutdown(beans.getBean("made", ExecutorService.class), () -> work.accept("made"));
        beans.getBean(Worker.class).rest = () -> work.accept("worker");
        return lease;
    }

    private static void afterShutdown(ExecutorService executor, Runnable work) {
        executor.execute(() -> {
            await().atMost(LIMIT).until(executor::isShutdown);
            work.run();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sessionOutlivesEveryBeanThatWaitsForItsWork(boolean isLazy) {
        var application = start(node(1, 1) + " spring.main.lazy-initialization=" + isLazy, Executors.class);
        Lease lease = beginWork(application);

        application.close();

        assertThat(SEEN).containsExactlyInAnyOrder(ALL_HELD);
        assertThat(lease.isHeld()).isFalse();
    }

    record FailsLate(BeanFactory beans) implements SmartInitializingSingleton {
        @Override
        public void afterSingletonsInstantiated() {
            beginWork(beans);
            throw new IllegalStateException("on purpose");
        }
    }

    @Test
    void alsoIfTheStartFails() {
        assertThatThrownBy(() -> start(node(1, 1) + " logging.level.root=off", Executors.class, FailsLate.class))
                .hasMessageContaining("on purpose");

        assertThat(SEEN).containsExactlyInAnyOrder(ALL_HELD);
    }

    /** The node needs the customizer, which needs this class, which needs the executors. */
    static class SharedConfiguration {
        @Autowired
        List<Executor> executors = List.of();

        @Bean
        RaftCustomizer customizer() {
            return new RaftCustomizer() {};
        }
    }

    @Test
    void alsoIfTheNodeDependsOnTheExecutors() {
        var application = start(node(1, 1), Executors.class, SharedConfiguration.class);
        beginWork(application);

        application.close();

        assertThat(SEEN).containsExactlyInAnyOrder(ALL_HELD);
    }

    static class MachineWithPool {
        @Bean
        StateMachine<Long, String, Long> machine(@Qualifier("pool") Executor pool) {
            return new Total();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void executorOfAStateMachineEndsAfterItsNodeAndBeforeTheSession(boolean isHosting) {
        start(node(2, 2) + " raft.members=n2=" + address(2));
        var application = start(
                node(1, 1) + " raft.recipes.seeds=" + address(2) + (isHosting ? HostingTest.HOSTING : ""),
                Executors.class,
                MachineWithPool.class);
        RaftNode<?, ?, ?> node = requireNonNull(
                        Member.of(application).orElseThrow().host().replicas().blockFirst(LIMIT))
                .node();
        beginWork(application);
        ThreadPoolTaskExecutor pool = application.getBean(ThreadPoolTaskExecutor.class);
        pool.execute(() -> SEEN.add("node has ended: " + node.status().hasEnded()));

        application.close();

        assertThat(SEEN).contains(ALL_HELD).contains("node has ended: true");
    }

    @Lazy
    static class Connection {
        @PreDestroy
        void close() {
            SEEN.add("connection closed");
        }
    }

    /** Spring knows of no dependency, but destroys this first because it was ready last. */
    record LooksUp(BeanFactory beans) {
        @PostConstruct
        void open() {
            beans.getBean(Connection.class);
        }

        @PreDestroy
        void flush() {
            SEEN.add("flushed");
        }
    }

    @Test
    void otherBeansKeepTheirOrder() {
        start(node(1, 1), LooksUp.class, Connection.class).close();

        assertThat(SEEN).containsExactly("flushed", "connection closed");
    }

    @Test
    void removingOneBeanOfTheRecipesDestroysNoOther() {
        var application = (GenericApplicationContext) start(node(1, 1), LooksUp.class, Connection.class);

        application.removeBeanDefinition("raftRecipes");

        assertThat(SEEN).isEmpty();
    }
}
