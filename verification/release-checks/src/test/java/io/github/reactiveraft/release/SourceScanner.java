package io.github.reactiveraft.release;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.tools.JavaFileObject;
import org.jspecify.annotations.Nullable;

/** Reads a {@link TestSource} from the tree of a file whose names the compiler has resolved. */
final class SourceScanner extends TreePathScanner<@Nullable Void, Set<String>> {

    private static final String OURS = "io.github.reactiveraft.";
    private static final Pattern API = Pattern.compile(Pattern.quote(OURS) + Release.API_PACKAGES);
    private static final Set<Tree.Kind> NAMES =
            Set.of(Tree.Kind.IDENTIFIER, Tree.Kind.MEMBER_SELECT, Tree.Kind.MEMBER_REFERENCE, Tree.Kind.NEW_CLASS);

    private final Trees trees;
    private final CompilationUnitTree unit;
    private final Function<JavaFileObject, String> fileNames;
    private final Set<String> needs = new TreeSet<>();
    private final List<TestSource.Part> parts = new ArrayList<>();

    private SourceScanner(Trees trees, CompilationUnitTree unit, Function<JavaFileObject, String> fileNames) {
        this.trees = trees;
        this.unit = unit;
        this.fileNames = fileNames;
    }

    /** The compiler must have had the product as classes, and all tests as sources: that tells them apart. */
    static TestSource read(Trees trees, CompilationUnitTree unit, Function<JavaFileObject, String> fileNames) {
        SourceScanner scanner = new SourceScanner(trees, unit, fileNames);
        scanner.scan(new TreePath(unit), new TreeSet<>());
        String file = fileNames.apply(unit.getSourceFile());
        scanner.needs.remove(file);
        return new TestSource(file, scanner.needs, scanner.parts);
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, Set<String> internals) {
        if (tree == null) {
            return null;
        }
        Tree parent = getCurrentPath().getLeaf();
        if (isPart(tree, parent)) {
            // A method may override one of an internal supertype, which only the head of its class names.
            Set<String> own = tree instanceof MethodTree ? new TreeSet<>(internals) : new TreeSet<>();
            SourcePositions positions = trees.getSourcePositions();
            parts.add(new TestSource.Part(
                    positions.getStartPosition(unit, tree), positions.getEndPosition(unit, tree), own));
            return super.scan(tree, own);
        }
        if (NAMES.contains(tree.getKind())) {
            TreePath path = new TreePath(getCurrentPath(), tree);
            note(trees.getElement(path), internals);
            // If the type of a variable is gone, the compiler may also complain where the variable is passed on.
            if (trees.getTypeMirror(path) instanceof DeclaredType type) {
                note(type.asElement(), internals);
            }
        }
        return super.scan(tree, internals);
    }

    private static boolean isPart(Tree tree, Tree parent) {
        if (tree instanceof VariableTree) {
            return !(parent instanceof MethodTree || parent instanceof LambdaExpressionTree);
        }
        return tree instanceof ImportTree || tree instanceof MethodTree || tree instanceof StatementTree;
    }

    private void note(@Nullable Element named, Set<String> internals) {
        if (named == null || named instanceof PackageElement || named instanceof ModuleElement) {
            return;
        }
        Element outermost = named;
        boolean isVisible = isVisible(named);
        while (!(outermost.getEnclosingElement() instanceof PackageElement)) {
            outermost = outermost.getEnclosingElement();
            if (outermost == null) {
                // The members of an array belong to no package.
                return;
            }
            isVisible &= isVisible(outermost);
        }
        String packageName = outermost.getEnclosingElement().toString();
        TreePath declaration = trees.getPath(outermost);
        if (declaration != null) {
            needs.add(fileNames.apply(declaration.getCompilationUnit().getSourceFile()));
        } else if (packageName.startsWith(OURS)
                && !(isVisible && API.matcher(packageName).matches())) {
            String name = named instanceof TypeElement
                    ? named.toString()
                    : named.getEnclosingElement() + "#" + named.getSimpleName();
            internals.add(name.substring(OURS.length()));
        }
    }

    private static boolean isVisible(Element element) {
        return element.getModifiers().contains(Modifier.PUBLIC)
                || element.getModifiers().contains(Modifier.PROTECTED);
    }
}
