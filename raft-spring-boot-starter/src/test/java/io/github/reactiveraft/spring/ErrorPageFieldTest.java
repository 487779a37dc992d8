package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.webmvc.error.DefaultErrorAttributes;

class ErrorPageFieldTest {

    static class Open extends DefaultErrorAttributes {}

    static final class Closed extends DefaultErrorAttributes {}

    static class WithFinalMethod extends DefaultErrorAttributes {

        @Override
        public final int getOrder() {
            return 0;
        }
    }

    @Test
    void beanOfTheApplicationKeepsItsClass() {
        Open bean = new Open();

        assertThat(processed(bean)).isNotSameAs(bean).isInstanceOf(Open.class);
    }

    @Test
    void beanThatCannotBeExtendedIsLeftAlone() {
        Object closed = new Closed();
        Object withFinalMethod = new WithFinalMethod();

        assertThat(processed(closed)).isSameAs(closed);
        assertThat(processed(withFinalMethod)).isSameAs(withFinalMethod);
    }

    private static Object processed(Object bean) {
        return requireNonNull(WebMvcErrors.errorPage().postProcessAfterInitialization(bean, "errorAttributes"));
    }
}
