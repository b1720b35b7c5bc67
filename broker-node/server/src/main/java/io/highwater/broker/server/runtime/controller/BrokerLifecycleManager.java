package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers this broker, sends its heartbeats, and requests its controlled shutdown.
///
/// ```
/// join ──registered──▶ fenced ──caught up──▶ in service ──leave──▶ leaders moved ──▶ stopped
///                         ▲                      │
///                         └───session timeout────┘
/// ```
///
/// Thread-safety: public methods from any thread; the rest is owned by the controller's shard.
public final class BrokerLifecycleManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerLifecycleManager.class);
    private static final short REGISTRATION_VERSION = 4;
    private static final short HEARTBEAT_VERSION = 1;
    /// The heartbeat version that reports cordoned log directories. Controllers of release 0.1 do not support it.
    private static final short HEARTBEAT_WITH_CORDONED = 2;
    /// The short retry and heartbeat interval while this broker joins, leaves, or waits for the controller.
    private static final long HURRY_MS = 20;
    /// A registration must be flushed by a majority of the voters, which can be slow on a busy machine.
    private static final int REGISTRATION_TIMEOUT_MS = 10_000;

    private final Shard shard;
    private final QuorumController host;
    private final MetadataCache metadata;
    private final Decisions decisions;
    private final BrokerRegistrationRequest registration;
    private final Settings settings;
    private final Supplier<List<Uuid>> cordoned;
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private volatile long brokerEpoch = -1;
    private Shard.@Nullable Timer timer;
    private long registeredAtMs;
    private boolean leaving;
    private boolean asking;
    /// Whether heartbeats are paused, so that an idle node is not woken. A local active controller keeps the
    /// session alive without them. A change of the quorum leader or the metadata ends the pause.
    private boolean resting;

    /// @param heartbeatMs `broker.heartbeat.interval.ms`
    /// @param sessionTimeoutMs `broker.session.timeout.ms`
    public record Settings(int heartbeatMs, int sessionTimeoutMs) {}

    /// The controller's registration and heartbeat operations, called directly while this node is the controller.
    public interface Decisions {
        CompletionStage<BrokerRegistrationResponse> register(BrokerRegistrationRequest request);

        CompletionStage<BrokerHeartbeatResponse> heartbeat(BrokerHeartbeatRequest request);
    }

    public BrokerLifecycleManager(
            Shard shard,
            QuorumController host,
            MetadataCache metadata,
            Decisions decisions,
            BrokerRegistrationRequest registration,
            Settings settings,
            Supplier<List<Uuid>> cordoned) {
        this.shard = shard;
        this.host = host;
        this.metadata = metadata;
        this.decisions = decisions;
        this.registration = registration;
        this.settings = settings;
        this.cordoned = cordoned;
        host.onLeaderChanged(this::leaderChanged);
        metadata.reports().onFirst(() -> shard.execute(this::hasReports));
        host.ended().thenAccept(joined::completeExceptionally);
    }

    /// Sends a heartbeat immediately, because a new controller expects one from each broker within a short time.
    private void leaderChanged() {
        if (brokerEpoch >= 0 && !asking && !left.isDone()) {
            heartbeat();
        }
    }

    private void hasReports() {
        if (joined.isDone() && !left.isDone() && !asking) {
            heartbeat();
        }
    }

    /// Handles a metadata change: reports changed cordoned log directories to the controller immediately, and
    /// resumes paused heartbeats.
    public void followed() {
        shard.execute(() -> {
            if (joined.isDone() && !left.isDone() && !asking && newlyCordoned() != null) {
                heartbeat();
            } else if (resting) {
                resting = false;
                again(settings.heartbeatMs());
            }
        });
    }

    /// Returns the epoch of this broker's registration; -1 before the first.
    public long brokerEpoch() {
        return brokerEpoch;
    }

    /// Registers this broker. Completes when the local metadata shows it as unfenced.
    public CompletionStage<Void> join() {
        shard.execute(() -> register(shard.monotonicMs()));
        return joined;
    }

    /// Starts the heartbeats of a broker that was registered and unfenced without [#join].
    public void joined(long epoch) {
        brokerEpoch = epoch;
        joined.complete(null);
        shard.execute(this::heartbeat);
    }

    /// Requests a controlled shutdown, which moves this broker's leaderships. Completes when the controller allows
    /// or rejects the shutdown, or after the session timeout.
    public CompletionStage<Void> leave() {
        shard.execute(() -> {
            leaving = true;
            if (!asking) {
                heartbeat();
            }
            shard.schedule(settings.sessionTimeoutMs(), () -> {
                if (left.complete(null)) {
                    LOG.atWarn()
                            .log(
                                    "no controller confirmed the controlled shutdown; this node is fenced when its session expires");
                }
            });
        });
        return left;
    }

    /// Blocks for a controlled shutdown, unless no other broker can take over.
    @Override
    public void close() {
        if (metadata.image().brokers().size() > 1 && joined.isDone()) {
            leave().toCompletableFuture().join();
        } else {
            left.complete(null);
        }
    }

    // --- registration

    private void register(long sinceMs) {
        if (leaving) {
            return;
        }
        ask(
                        ApiKey.BROKER_REGISTRATION,
                        REGISTRATION_VERSION,
                        registration,
                        BrokerRegistrationResponse::read,
                        decisions::register,
                        REGISTRATION_TIMEOUT_MS)
                .whenComplete((answer, error) -> {
                    if (error != null) {
                        LOG.atWarn()
                                .addKeyValue("error", error.getMessage())
                                .log("waiting for the cluster to take this broker in");
                        shard.schedule(HURRY_MS, () -> register(sinceMs));
                    } else {
                        registered(answer, sinceMs);
                    }
                });
    }

    private void registered(BrokerRegistrationResponse answer, long sinceMs) {
        ErrorCode error = ErrorCode.of(answer.errorCode());
        switch (error) {
            case NONE -> {
                brokerEpoch = answer.brokerEpoch();
                registeredAtMs = shard.monotonicMs();
                heartbeat();
            }
            case NOT_CONTROLLER -> shard.schedule(HURRY_MS, () -> register(sinceMs));
            case KAFKA_STORAGE_ERROR -> {
                LOG.atWarn()
                        .log("waiting for the cluster to take this broker in: the active controller's disk is full");
                shard.schedule(settings.heartbeatMs(), () -> register(sinceMs));
            }
            case DUPLICATE_BROKER_REGISTRATION -> {
                // This node's previous process may still be registered, until its session expires.
                if (shard.monotonicMs() - sinceMs < 2L * settings.sessionTimeoutMs() + 1_000) {
                    shard.schedule(HURRY_MS, () -> register(sinceMs));
                } else {
                    refused(new DuplicateNodeException(registration.brokerId(), otherPlace()));
                }
            }
            default ->
                refused(new IllegalStateException(
                        "the cluster refuses this broker with %s; %s".formatted(error, advice(error))));
        }
    }

    /// Fails the join, or the node if it has already joined, so that it does not run on outside its cluster.
    private void refused(RuntimeException reason) {
        if (!joined.completeExceptionally(reason)) {
            host.failed(reason);
        }
    }

    private String otherPlace() {
        BrokerImage other = metadata.image().brokers().get(registration.brokerId());
        return other == null
                ? "somewhere"
                : other.endpoints().stream()
                        .findFirst()
                        .map(endpoint -> endpoint.host() + ":" + endpoint.port())
                        .orElse("somewhere");
    }

    private static String advice(ErrorCode error) {
        return switch (error) {
            case INCONSISTENT_CLUSTER_ID ->
                "its folder belongs to another cluster: use the right one in log.dirs, or an empty one";
            case UNSUPPORTED_VERSION ->
                "the cluster uses a metadata.version that this version of the program does not know: use a newer one";
            case CLUSTER_AUTHORIZATION_FAILED -> "name the user of the nodes in super.users of every node";
            default -> "the log of the active controller says more";
        };
    }

    // --- heartbeats

    private void heartbeat() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        asking = true;
        resting = false;
        boolean isToOwnController = host.isActive();
        BrokerHeartbeatRequest request = signOfLife();
        ask(
                        ApiKey.BROKER_HEARTBEAT,
                        request.cordonedLogDirs() == null ? HEARTBEAT_VERSION : HEARTBEAT_WITH_CORDONED,
                        request,
                        BrokerHeartbeatResponse::read,
                        decisions::heartbeat,
                        settings.sessionTimeoutMs())
                .whenComplete((answer, error) -> {
                    asking = false;
                    if (error == null) {
                        heard(answer, isToOwnController);
                    } else {
                        again(HURRY_MS);
                    }
                });
    }

    private BrokerHeartbeatRequest signOfLife() {
        return metadata.reports()
                .toHeartbeat()
                .brokerId(registration.brokerId())
                .brokerEpoch(brokerEpoch)
                .currentMetadataOffset(metadata.committedOffset() - 1)
                .wantFence(false)
                .wantShutDown(leaving)
                .cordonedLogDirs(newlyCordoned());
    }

    /// Returns the cordoned log directories; null if they need not be reported to the controller.
    private @Nullable List<Uuid> newlyCordoned() {
        MetadataImage image = metadata.image();
        BrokerImage self = image.brokers().get(registration.brokerId());
        List<Uuid> now = cordoned.get();
        return self == null
                        || !Features.hasCordonedDirectories(image)
                        || Set.copyOf(now).equals(Set.copyOf(self.cordoned()))
                ? null
                : now;
    }

    private void heard(BrokerHeartbeatResponse answer, boolean isFromOwnController) {
        ErrorCode error = ErrorCode.of(answer.errorCode());
        // A controller that has resigned or is not yet active has moved no leaders; wait for the next one.
        boolean isRefused = error != ErrorCode.NONE && error != ErrorCode.NOT_CONTROLLER;
        if (answer.shouldShutDown() || (leaving && isRefused)) {
            left.complete(null);
            return;
        }
        switch (error) {
            case NONE -> {
                if (!joined.isDone() && isInService()) {
                    joined.complete(null);
                }
                if (leaving || answer.isFenced() || !joined.isDone() || newlyCordoned() != null) {
                    again(HURRY_MS);
                } else if (isFromOwnController
                        && host.isActive()
                        && isInService()
                        && metadata.reports().isEmpty()) {
                    resting = true;
                } else {
                    again(settings.heartbeatMs());
                }
            }
            case BROKER_ID_NOT_REGISTERED -> register(shard.monotonicMs());
            case STALE_BROKER_EPOCH -> {
                if (shard.monotonicMs() - registeredAtMs < settings.sessionTimeoutMs()) {
                    // A delayed registration of this node's previous process has replaced ours.
                    register(shard.monotonicMs());
                    return;
                }
                LOG.atError()
                        .addKeyValue("node", registration.brokerId())
                        .log("another process at {} has this node's id", otherPlace());
                host.failed(new DuplicateNodeException(registration.brokerId(), otherPlace()));
            }
            default -> again(HURRY_MS);
        }
    }

    private boolean isInService() {
        return Optional.ofNullable(metadata.image().brokers().get(registration.brokerId()))
                .filter(broker -> broker.epoch() == brokerEpoch && !broker.fenced())
                .isPresent();
    }

    private void again(long delayMs) {
        if (!left.isDone()) {
            timer = shard.schedule(delayMs, this::heartbeat);
        }
    }

    private <Q extends Message, R extends Message> CompletionStage<R> ask(
            ApiKey key,
            short version,
            Q request,
            BiFunction<MessageReader, Short, R> reader,
            Function<Q, CompletionStage<R>> here,
            int timeoutMs) {
        return host.ask(() -> here.apply(request), new PeerRequest<>(key, version, request, reader, timeoutMs));
    }
}
