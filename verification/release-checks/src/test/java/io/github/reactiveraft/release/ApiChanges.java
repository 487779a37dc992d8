package io.github.reactiveraft.release;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.CtConstructor;
import javassist.CtField;
import javassist.Modifier;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ByteArray;

/**
 * Lists what can break a program between two sets of jars. japicmp finds most of it. It lets pass what breaks
 * exhaustive switches and record patterns, so that is looked for here.
 */
final class ApiChanges {

    /** The adapters of the recipes and the starter extend their classes, which no jar of ours contains. */
    private static final Pattern OPTIONAL_LIBRARIES = Pattern.compile(
            "(io\\.github\\.bucket4j|net\\.javacrumbs\\.shedlock|org\\.springframework|org\\.springdoc)\\..*");

    private final SortedSet<String> lines = new TreeSet<>();

    private ApiChanges() {}

    static SortedSet<String> between(List<Path> before, List<Path> after) {
        ApiChanges changes = new ApiChanges();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreMissingClassRegularExpression(List.of(OPTIONAL_LIBRARIES));
        new JarArchiveComparator(options)
                .compare(archives(before), archives(after)).stream()
                        .filter(type ->
                                type.getOldClass().filter(ApiChanges::isVisible).isPresent())
                        .forEach(changes::compare);
        return changes.lines;
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream().map(jar -> new JApiCmpArchive(jar.toFile(), "0")).toList();
    }

    /** A public class within a hidden one is hidden, too. */
    private static boolean isVisible(CtClass type) {
        int nested = type.getName().lastIndexOf('$');
        CtClass outer =
                nested < 0 ? null : type.getClassPool().getOrNull(type.getName().substring(0, nested));
        return Modifier.isPublic(type.getModifiers()) && (nested < 0 || (outer != null && isVisible(outer)));
    }

    private void compare(JApiClass type) {
        String name = type.getFullyQualifiedName().replace("io.github.reactiveraft.", "");
        add(name, type);
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            return;
        }
        add(name, type.getSuperclass());
        type.getInterfaces().forEach(each -> add(name, each));
        type.getConstructors().stream()
                .filter(each ->
                        each.getOldConstructor().filter(ApiChanges::isOfPackage).isEmpty())
                .forEach(each -> add(name, each));
        type.getMethods().stream()
                .filter(each -> !isNewWithBody(each))
                .forEach(each -> add(name + "#" + each.getName(), each));
        type.getFields().forEach(each -> add(name + "#" + each.getName(), each));
        List<String> known = cases(type.getOldClass().orElseThrow());
        if (!known.isEmpty()) {
            cases(type.getNewClass().orElseThrow()).stream()
                    .filter(each -> !known.contains(each))
                    .forEach(each -> lines.add(name + " has the new " + each));
        }
    }

    /** japicmp may report such a constructor, which no program can call. */
    private static boolean isOfPackage(CtConstructor constructor) {
        return Modifier.isPackage(constructor.getModifiers());
    }

    /** japicmp takes a default method for an abstract one if it overrides another default. */
    private static boolean isNewWithBody(JApiMethod method) {
        return method.getChangeStatus() == JApiChangeStatus.NEW
                && !Modifier.isAbstract(method.getNewMethod().orElseThrow().getModifiers());
    }

    private void add(String name, JApiCompatibility part) {
        part.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> lines.add(name + " " + change.getType()));
    }

    /** What a switch or a pattern has to list in full. */
    private static List<String> cases(CtClass type) {
        Stream.Builder<String> cases = Stream.builder();
        boolean isRecord = type.getClassFile2().getAttribute("Record") != null;
        for (CtField field : type.getDeclaredFields()) {
            if (Modifier.isEnum(field.getModifiers())) {
                cases.add("constant " + field.getName());
            } else if (isRecord && !Modifier.isStatic(field.getModifiers())) {
                cases.add("component " + field.getName());
            }
        }
        AttributeInfo permitted = type.getClassFile2().getAttribute("PermittedSubclasses");
        // A count, then indexes into the constant pool; two bytes each.
        for (int at = 2; permitted != null && at < permitted.get().length; at += 2) {
            String subtype = permitted.getConstPool().getClassInfo(ByteArray.readU16bit(permitted.get(), at));
            cases.add("subtype " + subtype.replaceAll(".*[.$]", ""));
        }
        return cases.build().toList();
    }
}
