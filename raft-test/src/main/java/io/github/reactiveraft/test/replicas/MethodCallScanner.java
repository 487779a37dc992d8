package io.github.reactiveraft.test.replicas;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
            ConstantPool pool = ConstantPool.of(loader, name);
            pool.methods().forEach(method -> calls.add(method.calledBy(simple(name))));
            pool.classes().stream()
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
    private static String home(ClassLoader loader, String name) {
        String path = path(name);
        URL file = loader.getResource(path);
        return file == null ? "" : file.toString().substring(0, file.toString().length() - path.length());
    }

    private static String path(String name) {
        return name.replace('.', '/') + ".class";
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    }

    /** The part of a class file that names other classes and their methods. */
    private record ConstantPool(Map<Integer, Object> entries) {

        private record Pair(int first, int second, boolean isMethod) {}

        private record Method(String type, String name, String descriptor) {
            Call calledBy(String caller) {
                return new Call(caller, type, name, descriptor);
            }
        }

        static ConstantPool of(ClassLoader loader, String name) {
            try (InputStream file = loader.getResourceAsStream(path(name))) {
                return file == null ? new ConstantPool(Map.of()) : read(new DataInputStream(file));
            } catch (IOException unreadable) {
                throw new UncheckedIOException("The file of " + name + " cannot be read", unreadable);
            }
        }

        private static ConstantPool read(DataInputStream file) throws IOException {
            file.readLong();
            int count = file.readUnsignedShort();
            Map<Integer, Object> entries = new LinkedHashMap<>();
            for (int i = 1; i < count; i++) {
                int tag = file.readUnsignedByte();
                switch (tag) {
                    case 1 -> entries.put(i, file.readUTF());
                    case 7 -> entries.put(i, file.readUnsignedShort());
                    case 10, 11, 12 ->
                        entries.put(i, new Pair(file.readUnsignedShort(), file.readUnsignedShort(), tag != 12));
                    case 5, 6 -> {
                        file.readLong();
                        i++; // These two take the place of two entries.
                    }
                    case 8, 16, 19, 20 -> file.readUnsignedShort();
                    case 15 -> file.skipNBytes(3);
                    default -> file.readInt();
                }
            }
            return new ConstantPool(entries);
        }

        List<String> classes() {
            return entries.values().stream()
                    .filter(Integer.class::isInstance)
                    .map(index -> typeName((Integer) index))
                    .toList();
        }

        List<Method> methods() {
            return entries.values().stream()
                    .filter(entry -> entry instanceof Pair pair && pair.isMethod())
                    .map(entry -> method((Pair) entry))
                    .toList();
        }

        private Method method(Pair method) {
            Pair signature = (Pair) at(method.second());
            return new Method(typeName((Integer) at(method.first())), (String) at(signature.first()), (String)
                    at(signature.second()));
        }

        private String typeName(int index) {
            return ((String) at(index)).replace('/', '.');
        }

        private Object at(int index) {
            Object entry = entries.get(index);
            if (entry == null) {
                throw new IllegalStateException("No entry " + index + " in a class file");
            }
            return entry;
        }
    }
}
