package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.webmvc.error.DefaultErrorAttributes;
import org.springframework.http.ProblemDetail;

class ErrorPageFieldTest {

    static final class CodedProblem extends ProblemDetail {
        private static final long serialVersionUID = 1L;

        final String code;

        CodedProblem(String code) {
            super(402);
            this.code = code;
        }
    }

    @Test
    void sharedProblemOfASubclassStaysAsItIs() {
        CodedProblem shared = new CodedProblem("unpaid");

        CodedProblem whole = (CodedProblem) WholeRequest.withField(shared);

        assertThat(whole.code + " " + whole.getStatus() + " " + whole.getProperties())
                .isEqualTo("unpaid 402 {mayHaveChanged=true}");
        assertThat(shared.getProperties()).isNull();
    }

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
