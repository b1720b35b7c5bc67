package io.highwater.outbox.autoconfigure;

import io.highwater.platform.internal.LocalPasswords;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/// Supplies the local platform's passwords to a service that is started by hand, as in an IDE. They are looked up on
/// use, because a test may point the service at other servers after the environment is prepared.
final class LocalLogin extends PropertySource<LocalPasswords> {
    private static final Pattern URL = Pattern.compile("jdbc:postgresql://([^:/]+):([0-9]+)/.*");

    private final Environment environment;

    LocalLogin(LocalPasswords passwords, Environment environment) {
        super("highwater.local", passwords);
        this.environment = environment;
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return switch (name) {
            case "highwater.local.postgres-password" -> postgres().orElse(null);
            case "spring.data.redis.password" ->
                source.ofRedis(value("spring.data.redis.host"), value("spring.data.redis.port"))
                        .orElse(null);
            default -> null;
        };
    }

    private Optional<String> postgres() {
        var url = URL.matcher(value("spring.datasource.url"));
        return url.matches()
                ? source.ofPostgres(url.group(1), url.group(2), value("spring.datasource.username"))
                : Optional.empty();
    }

    private String value(String name) {
        return environment.getProperty(name, "");
    }
}
