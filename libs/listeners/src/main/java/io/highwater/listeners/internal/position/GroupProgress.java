package io.highwater.listeners.internal.position;

import io.highwater.kafka.internal.Backlog;
import io.highwater.listeners.internal.queue.OtherTenantsOffset;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/// Queries the progress of a consumer group across all its instances. It connects on first use. Each query throws a
/// [KafkaException] if the cluster rejects it, or does not respond within five seconds.
///
/// Thread-safety: any thread.
public final class GroupProgress implements AutoCloseable {
    private static final int TIMEOUT_MS = 5_000;

    private final Map<String, Object> settings;
    private @Nullable Admin admin;
    private @Nullable Backlog backlog;

    public GroupProgress(Map<String, Object> client) {
        settings = new HashMap<>(client);
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
    }

    /// Returns the current end offsets of all partitions of these topics.
    public synchronized Map<TopicPartition, Long> ends(Set<String> topics) {
        return ask(() -> backlog()
                .ends(admin().describeTopics(topics).allTopicNames().get().values().stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(it -> new TopicPartition(topic.name(), it.partition())))
                        .toList()));
    }

    /// Returns how many offsets the group's commits are behind `ends`, or 0 if those offsets hold no record.
    ///
    /// @param tenants those whose records matter
    public synchronized long lag(String group, Map<TopicPartition, Long> ends, Collection<String> tenants) {
        return ask(() ->
                backlog().between(backlog().positions(group, it -> OtherTenantsOffset.finishedFor(tenants, it)), ends));
    }

    @Override
    public synchronized void close() {
        if (backlog != null) {
            backlog.close();
        }
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }

    private interface Question<T> {
        T ask() throws ExecutionException, InterruptedException;
    }

    private static <T> T ask(Question<T> question) {
        try {
            return question.ask();
        } catch (ExecutionException e) {
            throw new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private Admin admin() {
        if (admin == null) {
            admin = Admin.create(settings);
        }
        return admin;
    }

    private Backlog backlog() {
        if (backlog == null) {
            backlog = new Backlog(admin(), settings);
        }
        return backlog;
    }
}
