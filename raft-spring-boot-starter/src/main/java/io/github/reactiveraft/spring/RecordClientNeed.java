package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.RecordClient;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Tells whether an application cannot start unless the starter provides a {@link RecordClient}. Only then does the
 * starter run a {@code RecordMachine} bean. Any other application may run that machine by other means, so the starter
 * must not change what its node runs.
 */
final class RecordClientNeed {

    /** The name of the starter's client. */
    static final String BEAN = "raftRecordClient.ofStarter";

    private RecordClientNeed() {}

    /** Whether a bean requires a {@link RecordClient} that the application does not declare. Creates no bean. */
    static boolean isLeftToStarter(ConfigurableListableBeanFactory beans) {
        return beans.containsBeanDefinition(BEAN)
                || (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, RecordClient.class, true, false).length
                                == 0
                        && Stream.of(beans.getBeanDefinitionNames()).anyMatch(bean -> needsClient(beans, bean)));
    }

    private static boolean needsClient(ConfigurableListableBeanFactory beans, String bean) {
        Class<?> type = beans.getType(bean, false);
        if (type == null || !(beans.getMergedBeanDefinition(bean) instanceof RootBeanDefinition definition)) {
            return false;
        }
        try {
            return dependencies(definition, ClassUtils.getUserClass(type))
                    .anyMatch(needed -> needed.getDependencyType() == RecordClient.class && needed.isRequired());
        } catch (IllegalStateException | LinkageError namesAMissingClass) {
            return false;
        }
    }

    private static Stream<DependencyDescriptor> dependencies(RootBeanDefinition definition, Class<?> type) {
        List<Executable> called = new ArrayList<>();
        Method factory = definition.getResolvedFactoryMethod();
        if (factory != null) {
            called.add(factory);
        } else if (definition.getFactoryMethodName() == null
                && definition.getInstanceSupplier() == null
                && !definition.hasConstructorArgumentValues()) {
            Constructor<?>[] all = type.getDeclaredConstructors();
            Stream.of(all).filter(one -> all.length == 1 || isInjected(one)).forEach(called::add);
        }
        ReflectionUtils.doWithMethods(type, called::add, RecordClientNeed::isInjected);
        List<DependencyDescriptor> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                type, field -> fields.add(new DependencyDescriptor(field, true)), RecordClientNeed::isInjected);
        return Stream.concat(fields.stream(), called.stream().flatMap(RecordClientNeed::parameters));
    }

    private static Stream<DependencyDescriptor> parameters(Executable called) {
        return IntStream.range(0, called.getParameterCount())
                .mapToObj(index -> new DependencyDescriptor(MethodParameter.forExecutable(called, index), true));
    }

    private static boolean isInjected(AnnotatedElement member) {
        MergedAnnotations annotations = MergedAnnotations.from(member);
        return annotations
                        .get(Autowired.class)
                        .getValue("required", Boolean.class)
                        .orElse(false)
                || annotations.isPresent("jakarta.inject.Inject")
                || annotations.isPresent("jakarta.annotation.Resource");
    }
}
