package io.highwater.listeners;

import io.highwater.listeners.internal.poll.TypedContainer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.kafka.listener.MessageListenerContainer;

/// Reports at startup the obstacles to handling `highwater.listener.concurrent-keys` keys concurrently.
///
/// @param pool the connection pool's metadata; empty if Spring Boot does not support the pool type
record ConcurrentKeysCheck(
        ListenerSettings settings, List<TypedContainer> typed, Optional<DataSourcePoolMetadata> pool) {
    private static final Logger LOG = LoggerFactory.getLogger(ConcurrentKeysCheck.class);

    /// @param registered the containers of all `@KafkaListener`s
    void run(Stream<MessageListenerContainer> registered) {
        registered
                .filter(container -> !typed.contains(container) && settings.concurrentKeysOf(container) > 1)
                .forEach(container -> LOG.warn(
                        "highwater.listener.concurrent-keys is not used for {} in the group {}, which is not a typed listener.",
                        container.getListenerId(),
                        container.getGroupId()));
        if (typed.stream().anyMatch(container -> settings.concurrentKeysOf(container) > 1)) {
            checkPool(
                    typed.stream().mapToLong(ConcurrentKeysCheck::connectionsOf).sum());
        }
    }

    private static long connectionsOf(TypedContainer container) {
        var listener = container.listener();
        return (long) container.getConcurrency()
                * (listener.invokers().holdsConnections() ? listener.concurrentKeys() : 1);
    }

    private void checkPool(long needed) {
        pool.map(DataSourcePoolMetadata::getMax)
                .filter(size -> size > 0 && size <= needed)
                .ifPresent(size -> LOG.warn(
                        "The connection pool is too small: with highwater.listener.concurrent-keys, the listeners can use {} connections, and it has {} for the whole application. Raise spring.datasource.hikari.maximum-pool-size above {}, or handle fewer keys at once.",
                        needed,
                        size,
                        needed));
    }
}
