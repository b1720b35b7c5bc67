package io.highwater.broker.server.api.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.wire.Namespace;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumerProtocolRewriterTest {
    private static final Namespace TEAM = new Namespace("team.");

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2, 3})
    void renamesWhatApacheKafkasClientWrites(short version) {
        assertThat(ConsumerProtocolRewriter.subscription(subscription("orders", version), TEAM::qualify))
                .isEqualTo(subscription("team.orders", version));
        assertThat(ConsumerProtocolRewriter.assignment(assignment("orders", version), TEAM::qualify))
                .isEqualTo(assignment("team.orders", version));
    }

    @Test
    void anyBytesComeBackAsTheyWere() {
        var random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            byte[] whole = random.nextBoolean() ? subscription("orders", (short) 3) : assignment("orders", (short) 3);
            whole[random.nextInt(whole.length)] = (byte) random.nextInt(-2, 12);
            byte[] bytes = Arrays.copyOf(whole, random.nextInt(whole.length + 8));

            assertThat(ConsumerProtocolRewriter.subscription(
                            ConsumerProtocolRewriter.subscription(bytes, TEAM::qualify), TEAM::unqualify))
                    .isEqualTo(bytes);
            assertThat(ConsumerProtocolRewriter.assignment(
                            ConsumerProtocolRewriter.assignment(bytes, TEAM::qualify), TEAM::unqualify))
                    .isEqualTo(bytes);
        }
    }

    private static byte[] subscription(String topic, short version) {
        return Utils.toArray(ConsumerProtocol.serializeSubscription(
                new ConsumerPartitionAssignor.Subscription(
                        List.of(topic, topic + "2"),
                        null,
                        List.of(new TopicPartition(topic, 3)),
                        7,
                        Optional.of("rack")),
                version));
    }

    private static byte[] assignment(String topic, short version) {
        return Utils.toArray(ConsumerProtocol.serializeAssignment(
                new ConsumerPartitionAssignor.Assignment(
                        List.of(new TopicPartition(topic, 3)), ByteBuffer.wrap(new byte[] {1, 2})),
                version));
    }
}
