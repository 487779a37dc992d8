package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The recipes of release 0.2, compiled from the history of this repository. They meet today's only as bytes. */
final class ReleasedRecipes extends URLClassLoader {
    private static final String COMMIT = "15523d5d";
    private static final String PACKAGE = Recipes.class.getPackageName();

    private ReleasedRecipes(Path classes) throws IOException {
        super(new URL[] {classes.toUri().toURL()}, ReleasedRecipes.class.getClassLoader());
    }

    static ReleasedRecipes build(Path directory) throws IOException, InterruptedException {
        String script = "git -C .. archive " + COMMIT + ":raft-recipes/src/main/java/" + PACKAGE.replace('.', '/')
                + " | tar -xf - -C \"$0\"";
        int exitCode = new ProcessBuilder("sh", "-c", script, directory.toString())
                .start()
                .waitFor();
        assumeTrue(exitCode == 0 || "true".equals(System.getenv("CI")), "It takes Git and the whole history");
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                directory.toString()));
        try (Stream<Path> files = Files.list(directory)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)))
                .isZero();
        return new ReleasedRecipes(directory);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PACKAGE)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    /**
     * Throws at a command that the release does not know. Its codecs are today's, because simulated clients use them.
     */
    @SuppressWarnings("unchecked")
    StateMachine<RecipeMessage, RecipeMessage, RecipeMessage> machine() {
        StateMachine<Object, Object, Object> old = oldMachine();
        RecipeMachine today = new RecipeMachine(1);
        return proxy(StateMachine.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "apply" ->
                toNew(old.resultCodec(), old.apply(toOld(old.commandCodec(), arguments[0]), context(old, (ApplyContext<
                                Object>)
                        arguments[1])));
            case "query" -> toNew(old.resultCodec(), old.query(toOld(old.queryCodec(), arguments[0])));
            case "nextWakeup" ->
                old.nextWakeup().map(due -> new Wakeup<>(due.at(), toNew(old.resultCodec(), due.command())));
            case "commandCodec", "queryCodec", "resultCodec", "topicOf", "commandVersionOf" ->
                method.invoke(today, arguments);
            default -> method.invoke(old, arguments);
        });
    }

    /** The release's {@code Recipes}; see {@link #call}. */
    Object recipes(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client, Duration timeout, Scheduler timers)
            throws ReflectiveOperationException {
        Codec<Object> old = oldMachine().resultCodec();
        RaftClient<?, ?, ?> translating = proxy(RaftClient.class, (proxy, method, arguments) -> {
            if (method.getName().matches("submit|read")) {
                arguments[0] = toNew(old, arguments[0]);
                return ((Mono<?>) method.invoke(client, arguments)).map(result -> toOld(old, result));
            }
            Object result = method.invoke(client, arguments);
            return method.getName().equals("watch")
                    ? ((Flux<?>) result)
                            .map(Change.class::cast)
                            .map(change -> new Change<>(change.index(), toOld(old, change.value()), change.position()))
                    : result;
        });
        return loadClass(Recipes.class.getName())
                .getMethod("over", RaftClient.class, Duration.class, Scheduler.class)
                .invoke(null, translating, timeout, timers);
    }

    /** Calls the public method with this name and number of parameters. */
    static Object call(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        return Stream.of(target.getClass().getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow()
                .invoke(target, arguments);
    }

    @SuppressWarnings("unchecked")
    private StateMachine<Object, Object, Object> oldMachine() {
        try {
            return (StateMachine<Object, Object, Object>)
                    loadClass(RecipeMachine.class.getName()).getConstructor().newInstance();
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError("The release has no state machine", missing);
        }
    }

    @SuppressWarnings("unchecked")
    private static ApplyContext<Object> context(
            StateMachine<Object, Object, Object> old, ApplyContext<Object> context) {
        return proxy(
                ApplyContext.class,
                (proxy, method, arguments) -> method.getName().equals("emit")
                        ? method.invoke(context, toNew(old.resultCodec(), arguments[0]))
                        : method.invoke(context, arguments));
    }

    private static Object toOld(Codec<Object> old, Object message) {
        return old.decode(ByteBuffer.wrap(Schema.CODEC.encode(message)));
    }

    private static RecipeMessage toNew(Codec<Object> old, Object message) {
        return Schema.CODEC.read(ByteBuffer.wrap(old.encode(message)), RecipeMessage.class);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
