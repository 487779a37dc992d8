package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.config.internal.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SettingsPageTest {

    private static final Path PAGE = Path.of("..", "docs", "reference", "settings.md");

    @ParameterizedTest
    @EnumSource
    void theManualHasEachSettingWithItsDefault(Setting setting) throws IOException {
        Matcher row = Pattern.compile("(?m)^\\| `" + setting.key() + "` \\|[^|]*\\| ([^|]*) \\|")
                .matcher(Files.readString(PAGE));

        assertThat(row.find()).isTrue();
        setting.byDefault()
                .ifPresent(
                        text -> assertThat(row.group(1).replaceAll("[ ,`]", "")).isEqualTo(text));
    }
}
