package io.github.reactiveraft.spring;

import java.util.List;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/** Gives each context of Spring's test framework a {@link TestNodeLocation}. Only that framework loads this class. */
final class TestContextCustomizerFactory implements ContextCustomizerFactory {

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return new Customizer();
    }

    /** All are equal, so they do not change which tests share a context. */
    private record Customizer() implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            if (context.getBeanFactory() instanceof DefaultListableBeanFactory beans) {
                TestNodeLocation place = new TestNodeLocation();
                beans.registerSingleton(TestNodeLocation.class.getName(), place);
                beans.registerDisposableBean(TestNodeLocation.class.getName(), place);
            }
        }
    }
}
