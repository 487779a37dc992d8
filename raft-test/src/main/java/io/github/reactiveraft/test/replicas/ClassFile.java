package io.github.reactiveraft.test.replicas;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The classes, methods and fields that a class file names (JVMS §4), in all and method by method. */
final class ClassFile {

    /** The lengths of the instructions by their opcodes; 0 where the length varies. */
    private static final String LENGTHS = "1111111111111111" + "2323322222111111" + "1111111111111111"
            + "1111112222211111" + "1111111111111111" + "1111111111111111" + "1111111111111111" + "1111111111111111"
            + "1111311111111111" + "1111111113333333" + "3333333332001111" + "1133333335532311" + "3311043355";

    private static final int IINC = 0x84;
    private static final int TABLESWITCH = 0xaa;
    private static final int LOOKUPSWITCH = 0xab;
    private static final int GETSTATIC = 0xb2;
    private static final int INVOKEDYNAMIC = 0xba;
    private static final int WIDE = 0xc4;

    private final Map<Integer, Object> pool = new LinkedHashMap<>();
    private final Map<Member, ByteBuffer> code = new LinkedHashMap<>();
    private final List<List<Integer>> bootstrapArguments = new ArrayList<>();
    private String superclass = "";

    /** A method or a field, its type written with dots. */
    record Member(String type, String name, String descriptor) {

        boolean isMethod() {
            return descriptor.startsWith("(");
        }
    }

    private record Pair(int tag, int first, int second) {}

    private record Handle(int member) {}

    private ClassFile() {}

    /** It names nothing if there is no such file. */
    static ClassFile of(ClassLoader loader, String name) {
        ClassFile parsed = new ClassFile();
        try (InputStream file = loader.getResourceAsStream(path(name))) {
            if (file != null) {
                parsed.read(name, new DataInputStream(new ByteArrayInputStream(file.readAllBytes())));
            }
            return parsed;
        } catch (IOException unreadable) {
            throw new UncheckedIOException("The file of " + name + " cannot be read", unreadable);
        }
    }

    static String path(String name) {
        return name.replace('.', '/') + ".class";
    }

    private void read(String name, DataInputStream file) throws IOException {
        file.readLong();
        readPool(file);
        file.readInt();
        superclass = typeName((Integer) at(file.readUnsignedShort()));
        file.skipNBytes(2L * file.readUnsignedShort());
        // The fields come first, and then the methods in the same format.
        for (int kind = 0; kind < 2; kind++) {
            for (int count = file.readUnsignedShort(); count > 0; count--) {
                file.readUnsignedShort();
                Member member = new Member(name, text(file.readUnsignedShort()), text(file.readUnsignedShort()));
                ByteBuffer body = attribute(file, "Code");
                if (body.hasRemaining()) {
                    code.put(member, body.slice(8, body.getInt(4)));
                }
            }
        }
        ByteBuffer methods = attribute(file, "BootstrapMethods");
        for (int count = methods.hasRemaining() ? methods.getChar() : 0; count > 0; count--) {
            methods.getChar();
            List<Integer> arguments = new ArrayList<>();
            for (int left = methods.getChar(); left > 0; left--) {
                arguments.add((int) methods.getChar());
            }
            bootstrapArguments.add(arguments);
        }
    }

    private void readPool(DataInputStream file) throws IOException {
        int count = file.readUnsignedShort();
        for (int i = 1; i < count; i++) {
            int tag = file.readUnsignedByte();
            switch (tag) {
                case 1 -> pool.put(i, file.readUTF());
                case 7 -> pool.put(i, file.readUnsignedShort());
                case 9, 10, 11, 12, 18 ->
                    pool.put(i, new Pair(tag, file.readUnsignedShort(), file.readUnsignedShort()));
                case 5, 6 -> {
                    file.readLong();
                    i++; // These two take the place of two entries.
                }
                case 8, 16, 19, 20 -> file.readUnsignedShort();
                case 15 -> {
                    file.readUnsignedByte();
                    pool.put(i, new Handle(file.readUnsignedShort()));
                }
                default -> file.readInt();
            }
        }
    }

    /** Reads a list of attributes. The result is empty if the wanted one is not among them. */
    private ByteBuffer attribute(DataInputStream file, String wanted) throws IOException {
        byte[] found = {};
        for (int count = file.readUnsignedShort(); count > 0; count--) {
            boolean isWanted = text(file.readUnsignedShort()).equals(wanted);
            byte[] content = file.readNBytes(file.readInt());
            found = isWanted ? content : found;
        }
        return ByteBuffer.wrap(found);
    }

    /** Empty if there is no such file. */
    String superclass() {
        return superclass;
    }

    List<String> classes() {
        return pool.values().stream()
                .filter(Integer.class::isInstance)
                .map(index -> typeName((Integer) index))
                .toList();
    }

    /** The methods that the class calls anywhere. */
    List<Member> calledMethods() {
        return pool.values().stream()
                .filter(entry -> entry instanceof Pair pair && (pair.tag() == 10 || pair.tag() == 11))
                .map(entry -> member((Pair) entry))
                .toList();
    }

    /** The targets of the lambdas and method references of the class. */
    List<Member> functions() {
        return targets(List.copyOf(pool.keySet()));
    }

    /** The methods of the class that have code. */
    List<Member> methods() {
        return List.copyOf(code.keySet());
    }

    /** The methods, lambdas and fields that one of the {@link #methods} uses. */
    List<Member> usedBy(Member method) {
        ByteBuffer body = code.getOrDefault(method, ByteBuffer.allocate(0));
        List<Member> used = new ArrayList<>();
        for (int at = 0; at < body.limit(); at = next(body, at)) {
            int opcode = Byte.toUnsignedInt(body.get(at));
            if (opcode == INVOKEDYNAMIC) {
                used.addAll(targets(bootstrapArguments.get(((Pair) at(body.getChar(at + 1))).first())));
            } else if (opcode >= GETSTATIC && opcode < INVOKEDYNAMIC) {
                used.add(member((Pair) at(body.getChar(at + 1))));
            }
        }
        return used;
    }

    private static int next(ByteBuffer body, int at) {
        int opcode = Byte.toUnsignedInt(body.get(at));
        int aligned = (at + 4) & ~3;
        return switch (opcode) {
            case TABLESWITCH -> aligned + 12 + 4 * (body.getInt(aligned + 8) - body.getInt(aligned + 4) + 1);
            case LOOKUPSWITCH -> aligned + 8 + 8 * body.getInt(aligned + 4);
            case WIDE -> at + (Byte.toUnsignedInt(body.get(at + 1)) == IINC ? 6 : 4);
            default -> at + LENGTHS.charAt(opcode) - '0';
        };
    }

    private List<Member> targets(List<Integer> indexes) {
        return indexes.stream()
                .map(pool::get)
                .filter(Handle.class::isInstance)
                .map(handle -> member((Pair) at(((Handle) handle).member())))
                .toList();
    }

    private Member member(Pair reference) {
        Pair signature = (Pair) at(reference.second());
        return new Member(typeName((Integer) at(reference.first())), text(signature.first()), text(signature.second()));
    }

    private String typeName(int index) {
        return text(index).replace('/', '.');
    }

    private String text(int index) {
        return (String) at(index);
    }

    private Object at(int index) {
        Object entry = pool.get(index);
        if (entry == null) {
            throw new IllegalStateException("No entry " + index + " in a class file");
        }
        return entry;
    }
}
