package io.highwater.listeners.internal.poll;

import io.highwater.listeners.internal.queue.KeyQueue;
import io.highwater.listeners.internal.queue.Workers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/// The open consumers of all typed listeners of an application, for metrics and health.
///
/// Thread-safety: any thread.
public final class ActiveConsumers {
    private final Collection<ConsumerStatus> consumers = new ConcurrentLinkedQueue<>();
    private final Set<List<String>> registered = ConcurrentHashMap.newKeySet();
    private final MeterRegistry meters;

    public ActiveConsumers(MeterRegistry meters) {
        this.meters = meters;
    }

    void add(ConsumerStatus consumer) {
        consumers.removeIf(ConsumerStatus::isClosed);
        consumers.add(consumer);
    }

    /// Registers the gauges of a listener. Listeners of one group share them.
    public void registerGauges(String group, List<String> topics) {
        var ofGroup = Tags.of("group", group);
        register("running.keys", ofGroup, () -> sum(group, it -> it.workers.read(KeyQueue::runningTurns)));
        register("paused", ofGroup, () -> of(group).anyMatch(it -> it.workers.read(KeyQueue::isHeldUp)) ? 1 : 0);
        for (var topic : topics) {
            var tags = ofGroup.and("topic", topic);
            register("lag", tags, () -> sum(group, it -> it.lag(topic)));
            register("waiting", tags, () -> sum(group, it -> it.workers.read(queue -> queue.failingCount(topic))));
        }
    }

    private void register(String name, Tags tags, Supplier<Number> value) {
        if (registered.add(List.of(name, tags.toString()))) { // Micrometer warns of a second registration.
            Gauge.builder("highwater.consumer." + name, value).tags(tags).register(meters);
        }
    }

    private double sum(String group, ToDoubleFunction<ConsumerStatus> value) {
        return of(group).mapToDouble(value).sum();
    }

    private Stream<ConsumerStatus> of(String group) {
        return open().filter(consumer -> consumer.group.equals(group));
    }

    private Stream<ConsumerStatus> open() {
        return consumers.stream().filter(consumer -> !consumer.isClosed());
    }

    /// Returns the workers of the consumer that can now handle a partition's records for a group.
    public Optional<Workers> workersOf(String group, TopicPartition partition) {
        return of(group)
                .map(consumer -> consumer.workers)
                .filter(workers -> workers.read(queue -> queue.isServing(partition)))
                .findFirst();
    }

    /// Describes the outages and the retries that hold up records.
    public List<String> waitingFor() {
        return open().flatMap(ConsumerStatus::waitingFor).distinct().toList();
    }
}
