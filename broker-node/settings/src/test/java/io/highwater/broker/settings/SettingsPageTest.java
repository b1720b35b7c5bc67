package io.highwater.broker.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsPageTest {
    private static final Path PAGE = Path.of("../../docs/broker/settings.md");

    @Test
    void thePageSaysWhatTheTableSays() throws IOException {
        if ("write".equals(System.getProperty("settings.page"))) {
            Files.writeString(PAGE, SettingsPage.write());
        }

        assertThat(Files.readString(PAGE).equals(SettingsPage.write()))
                .as("docs/broker/settings.md says what the table says; if not, write it anew as it explains itself")
                .isTrue();
    }

    @Test
    void thePageNamesEverySetting() {
        String page = SettingsPage.write();

        assertThat(SettingsTest.all()).allSatisfy(setting -> assertThat(page).contains("`" + setting.name() + "`"));
    }
}
