package io.github.reactiveraft.system.streams;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.recipes.RecipeName;
import io.github.reactiveraft.tables.Range;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * A public method that returns a {@code Mono} or a {@code Flux}. They are found by reflection, so none is forgotten.
 */
record PublicStream(String owner, Supplier<Object> target, Method method, Product product) {

    // The application's own streams. They are made early, so that no hook on operators sees them.
    private static final Mono<Long> WORK = Mono.just(1L);
    private static final Flux<Long> MORE_WORK = Flux.just(1L, 2L);

    static List<PublicStream> allOf(Product product) {
        return product.targets().entrySet().stream()
                .flatMap(target -> methodsOf(target.getValue().get().getClass())
                        .map(method -> new PublicStream(target.getKey(), target.getValue(), method, product)))
                .sorted(Comparator.comparing(PublicStream::toString))
                .toList();
    }

    /** Of a public class itself, or of the interfaces of an implementation. */
    private static Stream<Method> methodsOf(Class<?> type) {
        List<Class<?>> faces = Arrays.stream(type.getInterfaces())
                .filter(face -> face.getPackageName().startsWith("io.github.reactiveraft"))
                .toList();
        return (faces.isEmpty() ? Stream.of(type) : faces.stream())
                .flatMap(face -> Stream.of(face.getMethods()))
                .filter(PublicStream::isStream);
    }

    static boolean isStream(Method method) {
        return Publisher.class.isAssignableFrom(method.getReturnType())
                && !Modifier.isStatic(method.getModifiers())
                && !method.isBridge();
    }

    String name() {
        return owner + "." + method.getName();
    }

    Publisher<?> call() {
        Object[] arguments =
                Stream.of(method.getParameterTypes()).map(this::argument).toArray();
        try {
            return (Publisher<?>) method.invoke(target.get(), arguments);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException(this + " cannot be called", failed);
        }
    }

    /** Calls that would change the cluster for good name something that does not exist. */
    private Object argument(Class<?> type) {
        return switch (type.getSimpleName()) {
            case "Object" -> method.getName().equals("read") ? "total" : 1L;
            case "long" -> 1L;
            case "int" -> 1;
            case "String" -> text();
            case "Duration" -> Duration.ofSeconds(10);
            case "Mono" -> WORK;
            case "Flux", "Publisher" -> MORE_WORK;
            case "Function" -> (Function<Object, Object>) any -> WORK;
            case "UnaryOperator" -> UnaryOperator.identity();
            case "ReadMode" -> ReadMode.LINEARIZABLE;
            case "WatchPosition" -> WatchPosition.before(1);
            case "NodeId" ->
                NodeId.of(owner.startsWith("host") && !method.getName().equals("addHost") ? "n9" : "n1");
            case "Members" -> Members.of("n1");
            case "GroupSpec" -> Product.GROUP;
            case "Command" -> new Product.Touch("key");
            case "Query" -> new Product.Touches("key");
            case "Table" -> Product.TOUCHES;
            case "Range" -> Range.all();
            case "Class" -> Product.Touched.class;
            case "DurableConsumer" ->
                method.getParameterCount() == 3 ? Product.CONSUMER.orderedBy("key") : Product.CONSUMER;
            case "RaftNode" -> product.recipesNode();
            case "Scheduler" -> Schedulers.parallel();
            case "RecipeName" -> RecipeName.of("lock", "free");
            default -> throw new AssertionError(this + " needs an argument of a new type");
        };
    }

    private String text() {
        return switch (name()) {
            case "service.events", "service.follow" -> "";
            case "recipes.admin.names" -> "lock";
            default -> "text";
        };
    }

    @Override
    public String toString() {
        return Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", name() + "(", ")"));
    }
}
