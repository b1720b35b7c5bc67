package io.highwater.outbox.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreferencesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        wait=10                          | 10
        respond-async, WAIT = "5"; x=y   | 5
        wait=1, wait=2                   | 1
        wait=99999999999999999999999     | 60
        wait=-1                          | 0
        wait=1.5                         | 0
        await=3                          | 0
        return=minimal; wait=3           | 0
        ''                               | 0
        """)
    void theWaitIsReadOrIgnored(String prefer, int seconds) {
        assertThat(Preferences.waitOf(prefer, Duration.ofMinutes(1))).hasSeconds(seconds);
    }
}
