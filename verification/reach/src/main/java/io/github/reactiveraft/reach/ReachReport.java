package io.github.reactiveraft.reach;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.report.DirectorySourceFileLocator;
import org.jacoco.report.FileMultiReportOutput;
import org.jacoco.report.IReportGroupVisitor;
import org.jacoco.report.IReportVisitor;
import org.jacoco.report.MultiSourceFileLocator;
import org.jacoco.report.html.HTMLFormatter;

/** Prints the table of taken branches, and writes the list of untaken ones and JaCoCo's pages. */
final class ReachReport {

    private static final String ROW = "%-36s %8s %12s %11s %14s %15s%n";
    private static final int TAB_WIDTH = 4;

    private final Project project;
    private final MeasuredCode code;
    private final Coverage coverage;
    private final Reasons reasons;

    ReachReport(Project project, MeasuredCode code, Coverage coverage, Reasons reasons) {
        this.project = project;
        this.code = code;
        this.coverage = coverage;
        this.reasons = reasons;
    }

    /** Returns whether each untaken branch has a reason. */
    boolean write(Results results, PrintWriter out) throws IOException {
        Map<String, Row> rows = new LinkedHashMap<>();
        code.byArea().forEach((area, classes) -> rows.put(area.name(), rowOf(classes)));
        Row total = rowOf(code.classes());
        rows.put("total", total);

        StringBuilder entries = new StringBuilder();
        for (UntakenLine untaken : unexplained(total)) {
            out.println(untaken.line() + ": " + untaken.key().what() + " untaken: "
                    + untaken.line().place().text());
            entries.append("# " + untaken.line() + "\n" + untaken.key().entry() + "\n");
        }
        reasons.printStale(total.untaken.stream().map(UntakenLine::key).toList(), out);
        out.println();
        out.printf(
                Locale.ROOT,
                ROW,
                "package",
                "branches",
                "simulations",
                "with tests",
                "untaken lines",
                "without reason");
        rows.forEach((name, row) -> print(name, row, out));
        out.println();
        coverage.printOrigin(out);
        out.println("Entries for the lines without a reason: " + results.write("untaken.txt", entries.toString()));
        out.println("The simulations alone: " + writeHtml(results, "simulations", coverage.ofSimulations()));
        out.println("With the directed tests: " + writeHtml(results, "all", coverage.ofAll()));
        return unexplained(total).isEmpty();
    }

    private Row rowOf(Collection<MeasuredClass> classes) {
        int branchCount = 0;
        int simulatedCount = 0;
        int takenCount = 0;
        List<UntakenLine> untaken = new ArrayList<>();
        for (MeasuredClass type : classes) {
            IClassCoverage ofAll = type.coverage(coverage.ofAll());
            branchCount += ofAll.getBranchCounter().getTotalCount();
            takenCount += ofAll.getBranchCounter().getCoveredCount();
            simulatedCount +=
                    type.coverage(coverage.ofSimulations()).getBranchCounter().getCoveredCount();
            untaken.addAll(UntakenLine.allOf(type, ofAll));
        }
        return new Row(branchCount, simulatedCount, takenCount, untaken);
    }

    private List<UntakenLine> unexplained(Row row) {
        return row.untaken.stream()
                .filter(line -> !line.isExplainedByRule() && !reasons.explains(line.key()))
                .toList();
    }

    private void print(String name, Row row, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                ROW,
                name,
                row.branchCount,
                row.share(row.simulatedCount),
                row.share(row.takenCount),
                row.untaken.size(),
                unexplained(row).size());
    }

    private Path writeHtml(Results results, String name, ExecutionDataStore probes) throws IOException {
        Path directory = results.directory().resolve("html").resolve(name);
        MultiSourceFileLocator sources = new MultiSourceFileLocator(TAB_WIDTH);
        for (ProjectModule module : project.modules()) {
            sources.add(new DirectorySourceFileLocator(module.sources().toFile(), UTF_8.name(), TAB_WIDTH));
        }
        IReportVisitor report = new HTMLFormatter().createVisitor(new FileMultiReportOutput(directory.toFile()));
        report.visitInfo(List.of(), probes.getContents());
        IReportGroupVisitor group = report.visitGroup(name);
        for (Map.Entry<Scope.Area, List<MeasuredClass>> area : code.byArea().entrySet()) {
            CoverageBuilder builder = new CoverageBuilder();
            area.getValue().forEach(type -> builder.visitCoverage(type.coverage(probes)));
            group.visitBundle(builder.getBundle(area.getKey().name()), sources);
        }
        report.visitEnd();
        return directory.resolve("index.html");
    }

    private record Row(int branchCount, int simulatedCount, int takenCount, List<UntakenLine> untaken) {

        private String share(int count) {
            return branchCount == 0 ? "-" : String.format(Locale.ROOT, "%.1f %%", 100.0 * count / branchCount);
        }
    }
}
