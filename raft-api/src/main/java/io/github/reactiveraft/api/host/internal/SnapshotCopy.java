package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.MemberReport;
import java.util.Map;
import java.util.stream.Stream;

/** How far a replica is with a snapshot. Its host reports that among the replica's figures, for as long as it lasts. */
public record SnapshotCopy(NodeId host, String group, Step step, long doneBytes, long totalBytes) {

    /** What a replica does with a snapshot. */
    public enum Step {
        RECEIVING("received"),
        LOADING("loaded");

        private final String verb;

        Step(String verb) {
            this.verb = verb;
        }

        /** The figures by which a host reports this step. */
        public Map<String, Long> figures(long doneBytes, long totalBytes) {
            return Map.of(doneFigure(), doneBytes, totalFigure(), totalBytes);
        }

        private String doneFigure() {
            return "snapshot-" + verb + "-bytes";
        }

        private String totalFigure() {
            return "snapshot-" + verb + "-of";
        }
    }

    static Stream<SnapshotCopy> in(NodeId host, MemberReport.Replica replica) {
        Map<String, Long> figures = replica.figures();
        return Stream.of(Step.values())
                .filter(step -> figures.containsKey(step.doneFigure()))
                .map(step -> new SnapshotCopy(
                        host,
                        replica.group(),
                        step,
                        figures.getOrDefault(step.doneFigure(), 0L),
                        figures.getOrDefault(step.totalFigure(), 0L)));
    }

    /** One line of progress, for people. */
    public String sentence() {
        String total = totalBytes < 10 << 20 ? (totalBytes >> 10) + " KiB" : (totalBytes >> 20) + " MiB";
        return host + " has " + step.verb + " " + Math.min(100, doneBytes * 100 / Math.max(1, totalBytes)) + " % of "
                + group + " (" + total + ")";
    }
}
