package io.github.reactiveraft.test.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Code decides by a {@code FailureReason}, and not by the words of a message (ADR 0067). */
@Tag("slow")
class MessageWordsTest {

    private static final Pattern PRODUCT = Pattern.compile("/raft-[a-z-]+/src/main/");

    /** The methods that may look into a message. One that no longer does so fails the test too. */
    private static final List<String> ALLOWED = List.of(
            // The table.
            "ReleasedTexts.reasonOf",
            "ReleasedTexts.routesOf",
            "ReleasedTexts.withoutAdvice",
            // They read the words of RocksDB, SQLite, Jackson or the operating system, which have no code.
            "DatabaseReader.typed",
            "SqlDatabase.copyTo",
            "Json.failure",
            "JsonText.failure",
            "DiagnosisPhrases.message",
            "PeerLink.describe",
            "StartFailure.cannotListen",
            // They drop a path or a full stop from a text for people, log a text once, or test one.
            "StorageErrors.what",
            "StartFailureTranslator.configured",
            "ConsumerWorker.report",
            "TransportLifecycleContract.busyAddressFailsTheStartAndStaysWithItsOwner");

    @Test
    void onlyTheTableOfReleasedTextsReadsAMessage() throws IOException {
        List<Path> sources = TidyTest.sources()
                .filter(file -> PRODUCT.matcher(file.toUri().toString()).find())
                .toList();
        Set<String> readers = new TreeSet<>();

        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavacTask parser = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : parser.parse()) {
                String type = unit.getSourceFile().getName().replaceAll(".*[/\\\\]|\\.java$", "");
                new Readers(type, readers).scan(unit, "<field>");
            }
        }

        assertThat(readers).as("methods that look into a message").containsExactlyInAnyOrderElementsOf(ALLOWED);
    }

    /** Follows a message through calls and local variables, but not into other methods: there it looks for phrases. */
    private static final class Readers extends TreeScanner<@Nullable Void, String> {

        private static final Pattern MESSAGE = Pattern.compile("get(Localized|Original)?Message|message|sentence");
        private static final Pattern PASSES_ON =
                Pattern.compile("valueOf|toString|requireNonNull.*|strip|trim|to.*Case");
        private static final Pattern READS =
                Pattern.compile("contains|(starts|ends)With|matche[sr]|equals.*|(lastI|i)ndexOf|replace.*|split");
        private static final Pattern SEARCHES = Pattern.compile("contains|(starts|ends)With|(lastI|i)ndexOf");
        private static final Pattern PHRASE = Pattern.compile("[a-z] [a-z]");

        private final String type;
        private final Set<String> found;
        private final Set<String> variables = new HashSet<>();

        Readers(String type, Set<String> found) {
            this.type = type;
            this.found = found;
        }

        @Override
        public @Nullable Void visitMethod(MethodTree method, String outer) {
            variables.clear();
            return super.visitMethod(method, method.getName().toString());
        }

        @Override
        public @Nullable Void visitVariable(VariableTree variable, String method) {
            if (isMessage(variable.getInitializer())) {
                variables.add(variable.getName().toString());
            }
            return super.visitVariable(variable, method);
        }

        @Override
        public @Nullable Void visitMethodInvocation(MethodInvocationTree call, String method) {
            if (call.getMethodSelect() instanceof MemberSelectTree target) {
                boolean readsMessage = READS.matcher(target.getIdentifier()).matches() && takesMessage(call, target);
                boolean searchesPhrase =
                        SEARCHES.matcher(target.getIdentifier()).matches()
                                && call.getArguments().stream().anyMatch(Readers::isPhrase);
                if (readsMessage || searchesPhrase) {
                    found.add(type + "." + method);
                }
            }
            return super.visitMethodInvocation(call, method);
        }

        private boolean isMessage(@Nullable ExpressionTree value) {
            if (value instanceof MethodInvocationTree call
                    && call.getMethodSelect() instanceof MemberSelectTree target) {
                return (MESSAGE.matcher(target.getIdentifier()).matches()
                                && call.getArguments().isEmpty())
                        || (PASSES_ON.matcher(target.getIdentifier()).matches() && takesMessage(call, target));
            }
            return value instanceof IdentifierTree name
                    && variables.contains(name.getName().toString());
        }

        private boolean takesMessage(MethodInvocationTree call, MemberSelectTree target) {
            return isMessage(target.getExpression())
                    || call.getArguments().stream().anyMatch(this::isMessage);
        }

        private static boolean isPhrase(ExpressionTree value) {
            return value instanceof LiteralTree literal
                    && literal.getValue() instanceof String text
                    && PHRASE.matcher(text).find();
        }
    }
}
