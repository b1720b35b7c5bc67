package io.highwater.relay;

import io.highwater.testing.TestBroker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ShutdownIT {
    /// The relays poll their lag continuously, so a poll is often due during shutdown.
    @Test
    void aRelayThatHasStoppedHasNoSessionLeft(@TempDir Path directory) throws SQLException {
        var settings = Map.of("relay.lag-interval", "1ms");
        // Keep the relays reachable, or the driver would close their connections on garbage collection.
        var relays = new ArrayList<BareRelay>();
        try (var database = OutboxDatabase.start();
                var trial = new Trial()) {
            for (var round = 0; round < 5; round++) {
                var some = Stream.generate(
                                () -> BareRelay.start(database, TestBroker.bootstrapServers(), directory, settings))
                        .limit(10)
                        .toList();
                relays.addAll(some);
                Trial.await()
                        .until(() ->
                                some.stream().allMatch(relay -> relay.status().link() != null));
                some.forEach(BareRelay::close);
            }

            trial.stop(relays.getLast(), database);
        }
    }
}
