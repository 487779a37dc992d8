package io.github.reactiveraft.test.replicas;

import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Which methods the code of a class calls, as its class file tells (JVMS §4.4), and the code of those classes of the
 * same program that it names.
 */
final class MethodCallScanner {

    /** Enough for a state machine with all its helpers, and no more than a blink. */
    private static final int MOST_CLASSES = 200;

    /** A call, its type written with dots. */
    record Call(String caller, String type, String method, String descriptor) {}

    private MethodCallScanner() {}

    /** Every call of the class, its superclasses and its helpers, those of the class itself first. */
    static List<Call> of(Class<?> type) {
        List<Call> calls = new ArrayList<>();
        ClassLoader loader = type.getClassLoader();
        String home = loader == null ? "" : home(loader, type.getName());
        Deque<String> open = new ArrayDeque<>(List.of(type.getName()));
        Set<String> known = new LinkedHashSet<>(open);
        while (loader != null && !home.isEmpty() && !open.isEmpty() && known.size() < MOST_CLASSES) {
            String name = open.remove();
            ClassFile file = ClassFile.of(loader, name);
            file.calledMethods()
                    .forEach(method ->
                            calls.add(new Call(simple(name), method.type(), method.name(), method.descriptor())));
            file.classes().stream()
                    .filter(named ->
                            !known.contains(named) && home(loader, named).equals(home))
                    .forEach(named -> {
                        known.add(named);
                        open.add(named);
                    });
        }
        return calls;
    }

    /** The directory or archive that a class is in, empty if it has no file. */
    static String home(ClassLoader loader, String name) {
        String path = ClassFile.path(name);
        URL file = loader.getResource(path);
        return file == null ? "" : file.toString().substring(0, file.toString().length() - path.length());
    }

    static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    }
}
