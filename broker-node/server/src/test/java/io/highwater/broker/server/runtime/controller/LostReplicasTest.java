package io.highwater.broker.server.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.result.ControllerResult;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AssignReplicasToDirsRequest;
import io.highwater.broker.protocol.message.AssignReplicasToDirsResponse;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.shard.ManualShard;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Checks that failed disks are eventually reported to the controller, however often it is unreachable.
class LostReplicasTest {
    private static final TopicPartition LOST = new TopicPartition("orders", 0);
    private static final long SOON_MS = 1_000;

    private final ManualShard shard = new ManualShard();
    private final MetadataCache metadata = new MetadataCache("PLAINTEXT");
    private final Controller controller = new Controller(ControllerSettings.DEFAULTS, new Random(7));
    private MetadataImage image = MetadataImage.EMPTY;
    private long offset;
    private int questions;
    private boolean isReachable = true;

    @BeforeEach
    void aPartitionOnTwoBrokers() {
        commit(new ControllerResult<>(controller.bootstrap(), 0));
        register(1);
        register(2);
        var topic = new CreateTopicsRequest.CreatableTopic()
                .name(LOST.topic())
                .numPartitions(1)
                .replicationFactor((short) 2);
        commit(controller.createTopics(image, new CreateTopicsRequest().topics(List.of(topic)), (short) 7));
        var lost = new LostReplicas(shard, metadata, 1, this::brokerEpoch, this::ask);
        metadata.offline().onLoss(lost::tell);
    }

    private void register(int broker) {
        var registration = new BrokerRegistrationRequest()
                .brokerId(broker)
                .incarnationId(new Uuid(broker, offset))
                .logDirs(List.of(new Uuid(9, broker)))
                .features(Features.ofRegistration());
        commit(controller.registerBroker(image, registration, offset));
        commit(controller.unfence(image, broker));
    }

    private <R> R commit(ControllerResult<R> result) {
        image = image.apply(result.records());
        offset += result.records().size();
        metadata.publish(image, offset);
        return result.response();
    }

    private long brokerEpoch() {
        return image.brokers().get(1).epoch();
    }

    private CompletionStage<AssignReplicasToDirsResponse> ask(AssignReplicasToDirsRequest request) {
        questions++;
        return isReachable
                ? CompletableFuture.completedFuture(commit(LostReplicas.decide(controller, image, request)))
                : CompletableFuture.failedFuture(new NotControllerException("nobody answers"));
    }

    private boolean isKnown() {
        return image.topic(LOST.topic())
                .orElseThrow()
                .partition(0)
                .orElseThrow()
                .isLost(1);
    }

    private void pass() {
        shard.runAll();
        shard.pass(SOON_MS);
        shard.runAll();
    }

    @Test
    void theControllerIsAskedAgainUntilItHasHeard() {
        isReachable = false;
        metadata.offline().add(List.of(LOST));
        pass();
        pass();
        assertThat(isKnown()).isFalse();

        isReachable = true;
        pass();

        assertThat(isKnown()).isTrue();
        int asked = questions;
        pass();
        assertThat(questions).isEqualTo(asked);
    }

    @Test
    void aNewRegistrationForgetsWhatWasLostSoItIsToldAgain() {
        metadata.offline().add(List.of(LOST));
        pass();
        assertThat(isKnown()).isTrue();

        register(1);
        assertThat(isKnown()).isFalse();
        pass();

        assertThat(isKnown()).isTrue();
    }

    @Test
    void whatIsServedAgainIsNotReported() {
        isReachable = false;
        metadata.offline().add(List.of(LOST));
        pass();

        metadata.offline().remove(LOST);
        isReachable = true;
        pass();

        assertThat(isKnown()).isFalse();
    }

    @Test
    void whatAnEarlierProcessLostDoesNotCount() {
        metadata.offline().add(List.of(LOST));
        var late = new AssignReplicasToDirsRequest().brokerId(1).brokerEpoch(brokerEpoch());
        register(1);

        var answer = LostReplicas.decide(controller, image, late);

        assertThat(answer.response().errorCode()).isEqualTo(ErrorCode.STALE_BROKER_EPOCH.code());
        assertThat(answer.records()).isEmpty();
    }
}
