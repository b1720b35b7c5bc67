package io.highwater.runner.secure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SecretsTest {
    @Test
    void aPlatformStaysSecuredWhenItsPasswordsAreRenewed(@TempDir Path data) throws InterruptedException {
        var secrets = new Secrets(data.resolve("secrets"));
        var settings = new ProcessSettings(secrets, List.of());
        settings.write(false);
        assertThat(new Tokens(secrets).areNeeded()).isFalse();
        secrets.secure();
        settings.write(false);

        secrets.write(Secrets.PASSWORDS, Map.of());
        settings.write(false);

        assertThat(new Tokens(secrets).areNeeded()).isTrue();
        assertThat(secrets.password("kafka.admin")).isNotEmpty();
    }
}
