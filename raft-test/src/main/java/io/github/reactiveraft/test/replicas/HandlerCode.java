package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.test.replicas.ClassFile.Member;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The methods that one handler of a service may run, as far as they are in the same directory or jar as the handler. A
 * lambda does not tell which method it stands for, so the methods are learnt from the stack while it runs.
 */
final class HandlerCode {

    private static final Pattern HANDLER =
            Pattern.compile(".*L([^;]+);Lio/github/reactiveraft/tables/(Transaction|View);\\).*");
    private static final Pattern LOGGER = Pattern.compile(".*(Logger|Logging|Log)");

    private final Class<?> source;
    private final Class<?> host;
    private final ClassLoader loader;
    private final String home;
    private final Map<String, Optional<ClassFile>> files = new HashMap<>();
    private final Set<Member> scanned = new HashSet<>();

    private final Set<Field> fields = new LinkedHashSet<>();

    /** @param source the class of the user's function */
    HandlerCode(Class<?> source) {
        this.source = source;
        this.loader = Objects.requireNonNullElse(source.getClassLoader(), ClassLoader.getSystemClassLoader());
        this.host = load(source.getName().split("\\$\\$Lambda", 2)[0]).orElse(source.getNestHost());
        this.home = MethodCallScanner.home(loader, host.getName());
    }

    /** The class in which the handler is written. */
    Class<?> host() {
        return host;
    }

    /** Whether a class is the application's own, and no logger. */
    boolean isOwn(Class<?> type) {
        return file((type.isHidden() ? type.getNestHost() : type).getName()).isPresent();
    }

    boolean isUnknown() {
        return scanned.isEmpty();
    }

    /** The application's fields that the methods read or write. */
    Set<Field> fields() {
        return fields;
    }

    /** Adds methods that were running, and all that these call. */
    void add(List<Member> running) {
        running.forEach(this::scan);
    }

    /**
     * Finds a handler that has not used its tables by its parameters, if no other function of its class has them.
     *
     * @param request the stored name of its command or query
     */
    void addIfUnknown(String request) {
        if (!isUnknown()) {
            return;
        }
        List<Member> candidates = file(host.getName()).stream()
                .flatMap(file -> (source.isHidden() ? file.functions() : file.methods()).stream())
                .filter(method -> handles(method, request))
                .toList();
        if (candidates.size() == 1) {
            add(candidates);
        }
    }

    private boolean handles(Member method, String request) {
        Matcher parameters = HANDLER.matcher(method.descriptor());
        return parameters.matches()
                && load(parameters.group(1).replace('/', '.'))
                        .map(type -> type.isAnnotationPresent(StoredAs.class)
                                ? type.getAnnotation(StoredAs.class).value()
                                : type.getSimpleName())
                        .equals(Optional.of(request));
    }

    private void scan(Member method) {
        Optional<ClassFile> file = file(method.type());
        if (file.isEmpty() || !scanned.add(method)) {
            return;
        }
        if (!file.get().methods().contains(method)) {
            scan(new Member(file.get().superclass(), method.name(), method.descriptor()));
        }
        for (Member used : file.get().usedBy(method)) {
            if (used.isMethod()) {

                scan(used);
            } else if (file(used.type()).isPresent()) {
                load(used.type())
                        .flatMap(type -> PrivateFields.named(type, used.name()))
                        .ifPresent(fields::add);
            }
        }
    }

    private Optional<ClassFile> file(String name) {
        return files.computeIfAbsent(name, absent -> {
            boolean isOwn = !home.isEmpty()
                    && MethodCallScanner.home(loader, name).equals(home)
                    && (name.equals(host.getName()) || !LOGGER.matcher(name).matches());
            return isOwn ? Optional.of(ClassFile.of(loader, name)) : Optional.empty();
        });
    }

    private Optional<Class<?>> load(String name) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException generated) {
            return Optional.empty();
        }
    }
}
