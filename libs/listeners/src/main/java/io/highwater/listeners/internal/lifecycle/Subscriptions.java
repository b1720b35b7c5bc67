package io.highwater.listeners.internal.lifecycle;

import io.highwater.listeners.internal.poll.TypedContainer;
import io.highwater.listeners.internal.position.StallMonitor;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import io.highwater.listeners.internal.transaction.HandlerTimeout;
import io.highwater.outbox.OutageLog;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.listener.MessageListenerContainer;

/// Runs the listeners of a service. A background thread waits for the broker, creates the topics, starts the listener
/// containers and keeps them running. The service itself starts without waiting.
public final class Subscriptions implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(2);
    private static final int PERIODS_PER_STALL_CHECK = 3;

    /// Grace period before missing connections count as an outage. Consumers connect slowly on a busy machine.
    private static final Duration TIME_TO_CONNECT = Duration.ofSeconds(30);

    private final Supplier<TopicProvisioner> topics;
    private final Supplier<List<TypedContainer>> containers;
    private final Supplier<List<TypedContainer>> all;
    private final Duration topicCheckInterval;
    private final HandlerTimeout timeout;
    private final StallMonitor stalls;
    private final OutageLog outages;
    private final Clock clock;
    private volatile ListenerMonitor listeners;
    private volatile @Nullable Instant listeningSince;
    private final Map<String, Instant> groupsListeningSince = new ConcurrentHashMap<>();
    private @Nullable Thread starter;

    /// @param topics supplies the provisioner of the listeners' topics; called at the start
    /// @param containers supplies the listener containers; called at the start
    /// @param all supplies these containers, and those that the application starts itself
    /// @param outages the log of broker outages
    public Subscriptions(
            Supplier<TopicProvisioner> topics,
            Duration topicCheckInterval,
            Supplier<List<TypedContainer>> containers,
            Supplier<List<TypedContainer>> all,
            HandlerTimeout timeout,
            StallMonitor stalls,
            OutageLog outages,
            Clock clock) {
        this.topics = topics;
        this.topicCheckInterval = topicCheckInterval;
        this.containers = containers;
        this.all = all;
        this.timeout = timeout;
        this.stalls = stalls;
        this.outages = outages;
        this.clock = clock;
        this.listeners = new ListenerMonitor(List.of(), clock);
    }

    private static ListenerMonitor.Listener watched(TypedContainer container) {
        return new ListenerMonitor.Listener(
                String.valueOf(container.getGroupId()), container::isInExpectedState, () -> restart(container));
    }

    private static void restart(MessageListenerContainer container) {
        container.stop(); // releases the partitions before the new consumer requests them
        container.start();
    }

    /// Returns the groups whose listeners failed to start, hang, or stopped abnormally and are not yet restarted.
    public List<String> stopped() {
        return List.copyOf(faults().keySet());
    }

    /// Returns the reason for each [#stopped] group.
    public Map<String, String> faults() {
        var faults = new LinkedHashMap<>(listeners.stopped());
        faults.putAll(timeout.hanging());
        for (var container : all.get()) {
            container.contest().ifPresent(reason -> faults.put(String.valueOf(container.getGroupId()), reason));
        }
        return faults;
    }

    /// Returns the log of broker outages.
    public OutageLog outages() {
        return outages;
    }

    /// Returns the time, accurate to seconds, at which all listeners first had partitions and began to read their
    /// backlog. Empty before that, and for an instance that gets none because others have them all.
    public Optional<Instant> listeningSince() {
        return Optional.ofNullable(listeningSince);
    }

    /// Returns the time at which this group's listener first had partitions, regardless of other listeners.
    public Optional<Instant> listeningSince(String group) {
        return Optional.ofNullable(groupsListeningSince.get(group));
    }

    @Override
    public synchronized void start() {
        // A platform thread, because it keeps an application without a web server alive while no listener is running.
        starter = Thread.ofPlatform()
                .daemon(containers.get().isEmpty())
                .name("subscriptions")
                .start(this::startWhenBrokerIsThere);
    }

    private void startWhenBrokerIsThere() {
        var members = containers.get();
        try {
            var needed = topics.get();
            needed.await();
            startAll(members);
            watch(members, needed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            stalls.reset();
        }
    }

    private void watch(List<TypedContainer> members, TopicProvisioner needed) throws InterruptedException {
        var connectedBy = clock.instant().plus(TIME_TO_CONNECT);
        var sinceTopicCheck = Duration.ZERO;
        for (long period = 1; ; period++) {
            Thread.sleep(WATCH_PERIOD);
            startStopped();
            noteListening(members);
            if (listeningSince != null || clock.instant().isAfter(connectedBy)) {
                watchConnections(members);
            }
            if (outages.waitingFor().isPresent()) {
                stalls.reset();
            } else if (period % PERIODS_PER_STALL_CHECK == 0) {
                stalls.check().forEach(this::restartStalled);
            }
            sinceTopicCheck = sinceTopicCheck.plus(WATCH_PERIOD);
            if (sinceTopicCheck.compareTo(topicCheckInterval) >= 0
                    && outages.waitingFor().isEmpty()) {
                sinceTopicCheck = Duration.ZERO;
                needed.restoreDeleted();
            }
        }
    }

    private synchronized void startAll(List<TypedContainer> members) {
        if (starter != null) {
            var all = new ListenerMonitor(
                    members.stream().map(Subscriptions::watched).toList(), clock);
            all.start();
            listeners = all;
        }
    }

    private void noteListening(List<TypedContainer> members) {
        members.stream()
                .filter(member -> !member.getAssignedPartitions().isEmpty())
                .forEach(member ->
                        groupsListeningSince.putIfAbsent(String.valueOf(member.getGroupId()), clock.instant()));
        if (listeningSince == null
                && members.stream()
                        .noneMatch(member -> member.getAssignedPartitions().isEmpty())) {
            listeningSince = clock.instant();
        }
    }

    /// Logs broker outages. The clients reconnect by themselves, but log either many lines or none.
    private void watchConnections(List<TypedContainer> members) {
        var connections = members.stream()
                .flatMap(member -> member.metrics().values().stream())
                .flatMap(client -> client.entrySet().stream())
                .filter(metric -> metric.getKey().name().equals("connection-count"))
                .mapToDouble(metric -> metric.getValue().metricValue() instanceof Double count ? count : 0)
                .summaryStatistics();
        if (connections.getSum() > 0) {
            outages.up();
        } else if (connections.getCount() > 0) {
            outages.down("no connection");
        }
    }

    private synchronized void restartStalled(MessageListenerContainer container) {
        try {
            if (starter != null && container.isRunning()) {
                restart(container);
            }
        } catch (RuntimeException e) {
            LOG.error("the listener {} cannot start again", container.getGroupId(), e);
            // Otherwise the container would claim to be running, and the monitor would not restart it.
            container.stopAbnormally(() -> {});
        }
    }

    private synchronized void startStopped() {
        if (starter != null) {
            listeners.startStopped();
        }
    }

    @Override
    public synchronized void stop() {
        if (starter != null) {
            starter.interrupt();
            starter = null;
            // Stop in parallel, or one container would keep handling messages while another finishes its last.
            try (var threads = Executors.newCachedThreadPool()) {
                containers.get().forEach(container -> threads.execute(container::stop));
            }
        }
    }

    /// Calls back once no handler runs. A container waits only 10 s for one, but Spring waits its shutdown timeout.
    @Override
    public void stop(Runnable callback) {
        stop();
        whenIdle(callback);
    }

    private void whenIdle(Runnable callback) {
        if (timeout.isIdle()) {
            callback.run();
        } else {
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(() -> whenIdle(callback));
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return starter != null;
    }

    /// Returns a phase that stops the listeners before the connection pool and the web server.
    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 100;
    }
}
