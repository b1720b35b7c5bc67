package io.highwater.testing;

import io.highwater.testing.server.EmbeddedRedisServer;
import io.highwater.testing.server.RedisContainer;
import io.highwater.testing.server.Source;
import java.io.UncheckedIOException;
import java.util.Optional;

/// Redis for tests, from a container or from embedded binaries; [Source] chooses. It writes nothing to a disk, so
/// a server that was stopped starts empty.
public final class Redis {
    /// The reason to skip a test if [#startIfPossible] gives no server.
    public static final String UNAVAILABLE = "needs Docker or OpenSSL 3 for Redis";

    private Redis() {}

    public static TestServer start() {
        return new Source("Redis", "redis", "redis:8").start(RedisContainer::start, EmbeddedRedisServer::start);
    }

    /// Empty if Redis does not run on this machine, as without Docker and OpenSSL 3; the output says why. Where `CI` is
    /// set, it fails as [#start] does.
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
