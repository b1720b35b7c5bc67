package io.highwater.testing;

import io.highwater.testing.internal.server.EmbeddedRedisServer;
import io.highwater.testing.internal.server.RedisContainer;
import io.highwater.testing.internal.server.Source;
import java.io.UncheckedIOException;
import java.util.Optional;

/// Redis for tests, from a container or from embedded binaries; [Source] chooses. Persistence is disabled, so a
/// restarted server is empty.
public final class Redis {
    /// The reason for skipping a test when [#startIfPossible] returns empty.
    public static final String UNAVAILABLE = "needs Docker or OpenSSL 3 for Redis";

    private Redis() {}

    public static TestServer start() {
        return new Source("Redis", "redis", "redis:8").start(RedisContainer::start, EmbeddedRedisServer::start);
    }

    /// Starts Redis, or prints the reason and returns empty if it cannot run, as without Docker and OpenSSL 3. If
    /// the environment variable `CI` is set, it throws as [#start] does.
    public static Optional<TestServer> startIfPossible() {
        try {
            return Optional.of(start());
        } catch (UncheckedIOException e) {
            if (System.getenv("CI") != null) {
                throw e;
            }
            System.out.println("[test servers] " + e.getMessage());
            return Optional.empty();
        }
    }
}
