package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.image.BrokerImage;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.message.BrokerHeartbeatRequest;
import io.highwater.broker.protocol.message.BrokerHeartbeatResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the active controller's own tasks: bootstraps the cluster, fences brokers that miss heartbeats, and elects
/// preferred leaders. Idle while another node leads the quorum.
///
/// Thread-safety: public methods from any thread; the rest is owned by the controller's shard.
public final class ActiveControllerTasks implements BrokerLifecycleManager.Decisions {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveControllerTasks.class);
    private static final long ROOM_CHECK_MS = 1_000;

    private final int nodeId;
    private final Shard shard;
    private final QuorumController host;
    private final Controller controller;
    private final ElectionWatch elections;
    /// The id of the connection that each broker's last heartbeat arrived on, by broker id.
    private final Map<Integer, Long> connections = new HashMap<>();
    private Shard.@Nullable Timer timer;
    private long timerAtMs = Long.MAX_VALUE;

    public ActiveControllerTasks(int nodeId, Shard shard, QuorumController host, Controller controller) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.host = host;
        this.controller = controller;
        this.elections = new ElectionWatch(shard, host, controller);
        host.onActivated(this::activated);
    }

    /// Treats the previous quorum leader as disconnected: it has probably failed, so it must send a heartbeat soon.
    private void activated(MetadataImage image, OptionalInt former) {
        connections.clear();
        controller.activated(image, shard.monotonicMs());
        former.ifPresent(node -> controller.disconnected(node, shard.monotonicMs()));
        if (image.features().isEmpty()) {
            found();
        }
        elections.lookSoon();
        watch();
    }

    /// Bootstraps the cluster, and retries on failure, because a full disk also rejects the first records.
    private void found() {
        decide(image -> new ControllerResult<>(image.features().isEmpty() ? controller.bootstrap() : List.of(), 0))
                .thenAccept(isDecided -> {
                    if (!isDecided && host.isActive()) {
                        shard.schedule(ROOM_CHECK_MS, this::found);
                    }
                });
    }

    @Override
    public CompletionStage<BrokerRegistrationResponse> register(BrokerRegistrationRequest request) {
        return host.decideAt((image, offset) -> controller.registerBroker(image, request, offset));
    }

    @Override
    public CompletionStage<BrokerHeartbeatResponse> heartbeat(BrokerHeartbeatRequest request) {
        return shard.ask(() -> {
            var atOnce = new CompletableFuture<BrokerHeartbeatResponse>();
            CompletionStage<BrokerHeartbeatResponse> decided = host.decide(image -> {
                ControllerResult<BrokerHeartbeatResponse> result =
                        controller.heartbeat(image, request, shard.monotonicMs());
                watch();
                if (!request.leaderlessLogs().isEmpty() || !result.records().isEmpty()) {
                    elections.lookSoon();
                }
                if (result.records().isEmpty()) {
                    // Respond now: a slow flush of other operations must not make a live broker look dead.
                    atOnce.complete(result.response());
                } else {
                    logChange(image.brokers().get(request.brokerId()), result.response());
                }
                return result;
            });
            return atOnce.isDone() ? atOnce : decided;
        });
    }

    /// Handles a heartbeat from another node.
    ///
    /// @param connection the id of the connection that it arrived on
    /// @param closed completes when that connection is closed
    public CompletionStage<BrokerHeartbeatResponse> heartbeat(
            BrokerHeartbeatRequest request, long connection, CompletionStage<Void> closed) {
        return shard.ask(() -> {
            Long before = connections.put(request.brokerId(), connection);
            if (before == null || before != connection) {
                closed.thenRun(() -> shard.execute(() -> disconnected(request.brokerId(), connection)));
            }
            return heartbeat(request);
        });
    }

    private static void logChange(@Nullable BrokerImage before, BrokerHeartbeatResponse after) {
        if (before != null && before.fenced() != after.isFenced()) {
            LOG.info("node {} is {}", before.id(), after.isFenced() ? "out of service" : "in service");
        }
    }

    /// Shortens the broker's session when its connection closes, which detects a killed process before the timeout.
    private void disconnected(int brokerId, long connection) {
        if (connections.remove(brokerId, connection) && host.isActive()) {
            controller.disconnected(brokerId, shard.monotonicMs());
            watch();
        }
    }

    /// Schedules the timer for the controller's next deadline.
    private void watch() {
        long dueMs = controller.nextDeadlineMs();
        if (dueMs == timerAtMs) {
            return;
        }
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        timerAtMs = dueMs;
        if (dueMs != Long.MAX_VALUE) {
            timer = shard.schedule(dueMs - shard.monotonicMs(), this::onTime);
        }
    }

    private void onTime() {
        timer = null;
        timerAtMs = Long.MAX_VALUE;
        if (!host.isActive()) {
            return;
        }
        // Never fence the broker in this process, however late this task runs.
        controller.keep(nodeId, shard.monotonicMs());
        decide(image -> {
            ControllerResult<List<Integer>> result = controller.onTime(image, shard.monotonicMs());
            result.response()
                    .forEach(broker -> LOG.atWarn()
                            .addKeyValue("node", broker)
                            .log("fenced: the broker missed its heartbeats; other brokers take over its partitions"));
            return result;
        });
        watch();
    }

    /// Runs a controller operation, and completes with whether it was applied.
    private <R> CompletionStage<Boolean> decide(Function<MetadataImage, ControllerResult<R>> decision) {
        return host.decide(decision).thenApply(_ -> true).exceptionally(error -> {
            LOG.atWarn().addKeyValue("error", error.getMessage()).log("a controller operation failed");
            return false;
        });
    }
}
