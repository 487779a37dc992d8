package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.records.RecordStateMachine;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** Takes out of a refusal what the application's mapper would hide. For any thread. */
final class ShownRefusals {

    private static final Logger LOG = LoggerFactory.getLogger(ShownRefusals.class);

    private final BeanFactory beans;
    private final WebJson web;

    /** By their stored names. Several services may use one name. */
    private final Map<String, List<Class<?>>> records = new ConcurrentHashMap<>();

    ShownRefusals(BeanFactory beans) {
        this.beans = beans;
        this.web = WebJson.of(beans);
    }

    /** It has no fields if it is not clear what may be shown. */
    Refusal shown(Refusal refusal, Optional<Class<?>> view) {
        List<Class<?>> types = refusal.type().startsWith(BuiltIn.PREFIX)
                ? List.of()
                : records.computeIfAbsent(refusal.type(), this::find);
        Set<String> forms = new HashSet<>();
        try {
            for (Class<?> type : types) {
                reasonAs(type, refusal).map(web.writerOf(type, view)).ifPresent(forms::add);
            }
            Assert.state(types.isEmpty() || forms.size() == 1, () -> "It does not fit exactly one of " + types);
        } catch (IllegalStateException | IllegalArgumentException unclear) {
            LOG.error("The refusal {} is answered without its fields", refusal.type(), unclear);
            return Refusal.of(refusal.type(), "{}");
        }
        return types.isEmpty()
                ? refusal
                : Refusal.of(refusal.type(), forms.iterator().next());
    }

    private static Optional<?> reasonAs(Class<?> type, Refusal refusal) {
        try {
            return refusal.reason(type);
        } catch (IllegalArgumentException ofAnotherService) {
            return Optional.empty();
        }
    }

    private List<Class<?>> find(String name) {
        Stream<RecordType> ofServices = beans.getBeanProvider(Service.class).stream()
                .flatMap(service -> Stream.ofNullable(((ServiceMachine) service.machine()).refusal(name)));
        Stream<RecordType> ofRecords = beans.getBeanProvider(StateMachineBeanFinder.class).stream()
                .filter(StateMachineBeanFinder::runsRecords)
                .flatMap(finder -> finder.codecs() instanceof RecordStateMachine<?> machine
                        ? Stream.ofNullable(machine.refusal(name))
                        : Stream.empty());
        List<Class<?>> declared = Stream.concat(ofServices, ofRecords)
                .<Class<?>>map(RecordType::javaType)
                .distinct()
                .toList();
        if (web.isUnmasked()) {
            return declared.stream().limit(1).toList();
        }
        return declared.isEmpty() ? scan(name) : declared;
    }

    /**
     * A remote client may have the records of a service without its bean. They lie beside its commands, or in the
     * application.
     */
    private List<Class<?>> scan(String name) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter((type, others) ->
                Record.class.getName().equals(type.getClassMetadata().getSuperClassName()));
        return Stream.concat(
                        AutoConfigurationPackages.has(beans)
                                ? AutoConfigurationPackages.get(beans).stream()
                                : Stream.empty(),
                        beans.getBean(IdempotencyKeys.class).packages().stream())
                .distinct()
                .flatMap(base -> scanner.findCandidateComponents(base).stream())
                .map(found -> ((AnnotatedBeanDefinition) found).getMetadata())
                .filter(type -> type.getAnnotations()
                        .get(StoredAs.class)
                        .getValue("value", String.class)
                        .orElse(type.getClassName().replaceFirst(".*[.$]", ""))
                        .equals(name))
                .<Class<?>>map(type -> ClassUtils.resolveClassName(
                        type.getClassName(), scanner.getResourceLoader().getClassLoader()))
                .distinct()
                .toList();
    }
}
