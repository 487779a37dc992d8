package io.github.reactiveraft.reach;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.runtime.WildcardMatcher;

/** The classes of the scope, as they are compiled now. */
final class MeasuredCode {

    private final Map<Scope.Area, List<MeasuredClass>> byArea = new LinkedHashMap<>();
    private final Map<String, MeasuredClass> byInternalName = new TreeMap<>();

    /** Reads the classes. A pattern without any is an error, so that a renamed package does not drop out unnoticed. */
    MeasuredCode(Project project) throws IOException {
        Map<String, ProjectModule> modules = new TreeMap<>();
        for (ProjectModule module : project.modules()) {
            ProjectModule.classNames(module.classes()).forEach(name -> modules.put(name, module));
        }
        for (Scope.Area area : project.scope().areas()) {
            List<MeasuredClass> classes = new ArrayList<>();
            for (String pattern : area.patterns()) {
                WildcardMatcher matcher = new WildcardMatcher(project.scope().prefix() + pattern);
                if (modules.keySet().stream().noneMatch(matcher::matches)) {
                    throw new IllegalStateException("No class matches " + pattern + ". Correct the list in Scope.");
                }
                for (Map.Entry<String, ProjectModule> type : modules.entrySet()) {
                    if (matcher.matches(type.getKey())) {
                        MeasuredClass.read(project, type.getValue(), type.getKey())
                                .ifPresent(classes::add);
                    }
                }
            }
            byArea.put(area, classes);
            classes.forEach(type -> byInternalName.put(type.internalName(), type));
        }
    }

    Map<Scope.Area, List<MeasuredClass>> byArea() {
        return byArea;
    }

    Collection<MeasuredClass> classes() {
        return byInternalName.values();
    }

    /** Whether these probes belong to another version of a measured class, and so say nothing about its branches. */
    boolean hasChangedSince(ExecutionData probes) {
        MeasuredClass type = byInternalName.get(probes.getName());
        return type != null && type.id() != probes.getId();
    }
}
