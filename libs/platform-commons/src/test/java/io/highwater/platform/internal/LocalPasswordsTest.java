package io.highwater.platform.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalPasswordsTest {
    @TempDir
    private Path data;

    @Test
    void aPasswordIsGivenOnlyForThePlatformsOwnAddress() throws IOException {
        var passwords = new LocalPasswords(
                List.of(data.resolve("missing/pgpass"), write("pgpass", "localhost:15432:*:orders:a\\:b\n")));
        write("run/ports.properties", "redis=16379\n");
        write("secrets/passwords.properties", "redis=c\n");

        assertThat(passwords.ofPostgres("localhost", "15432", "orders")).contains("a:b");
        assertThat(passwords.ofPostgres("localhost", "5432", "orders")).isEmpty();
        assertThat(passwords.ofPostgres("localhost", "15432", "order")).isEmpty();
        assertThat(passwords.ofRedis("localhost", "16379")).contains("c");
        assertThat(passwords.ofRedis("localhost", "6379")).isEmpty();
        assertThat(passwords.ofRedis("cache", "16379")).isEmpty();
    }

    private Path write(String name, String content) throws IOException {
        Files.createDirectories(data.resolve(name).getParent());
        return Files.writeString(data.resolve(name), content);
    }
}
