package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonView;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.annotation.JsonSerialize;

@Tag("slow")
class UnmaskedJsonTest extends ApplicationFixture {

    private static final Optional<Class<?>> VIEW = Optional.of(String.class);
    private static final Unpaid UNPAID = new Unpaid(1_250, "late", "secret");

    record Unpaid(
            @JsonView(String.class) @JsonSerialize(converter = DeclaredFormsTest.Cents.class)
            long total,

            @JsonView(Long.class) String note,
            @JsonIgnore String hash) {}

    record Pay() implements Command<Integer> {}

    static class Shop {
        @Bean
        Service shop() {
            return Service.named("shop")
                    .refusal(Unpaid.class)
                    .command(Pay.class, (pay, tx) -> 0)
                    .build();
        }
    }

    @Test
    void serializersAndViewsApplyByDefault() {
        assertShown(start("raft.seeds=" + address(1), Shop.class), "{'total':12.50}");
    }

    @Test
    void settingLeavesOutOnlyIgnoredFields() {
        assertShown(
                start("raft.web.unsafe-unmasked-json=true raft.seeds=" + address(1), Shop.class),
                "{'note':'late','total':1250}");
    }

    private static void assertShown(ApplicationContext application, String expected) {
        String json = expected.replace('\'', '"');
        Refusal refusal = new ShownRefusals(application).shown(new Refusal(UNPAID), VIEW);

        assertThat(WebJson.of(application).writerOf(Unpaid.class, VIEW).apply(UNPAID))
                .isEqualTo(json);
        assertThat(refusal.json()).isEqualTo(json);
    }
}
