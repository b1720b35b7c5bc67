package io.highwater.broker.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.server.RawClient;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.RefusedRequestException;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.netty.buffer.ByteBuf;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests request handling while a node is joining its cluster.
class ServiceGateTest {
    private final ServiceGate gate = new ServiceGate();

    @BeforeEach
    void hearNodes() {
        gate.hearNodes((_, _) -> CompletableFuture.completedFuture(Reply.NONE));
    }

    @ParameterizedTest
    @ValueSource(shorts = {4, 12, 17})
    void aConsumerIsTurnedAwayUntilTheNodeIsInService(short version) {
        assertThatThrownBy(() -> dispatch(frame(version, new FetchRequest())))
                .isInstanceOf(RefusedRequestException.class);

        gate.open();

        assertThat(dispatch(frame(version, new FetchRequest()))).isCompleted();
    }

    @Test
    void aFollowerIsHeard() {
        assertThat(dispatch(frame((short) 12, new FetchRequest().replicaId(2)))).isCompleted();
        assertThat(dispatch(frame(
                        (short) 17, new FetchRequest().replicaState(new FetchRequest.ReplicaState().replicaId(2)))))
                .isCompleted();
    }

    @Test
    void aFetchThatIsCutOffIsTurnedAway() {
        ByteBuf whole = frame((short) 12, new FetchRequest().replicaId(2));

        assertThatThrownBy(() -> dispatch(whole.writerIndex(whole.writerIndex() - 5)))
                .isInstanceOf(RefusedRequestException.class);
    }

    private static ByteBuf frame(short version, FetchRequest request) {
        return RawClient.frame(ApiKey.FETCH, version, 1, request).skipBytes(Integer.BYTES);
    }

    private CompletionStage<Reply> dispatch(ByteBuf frame) {
        return gate.dispatch(
                new ClientConnection(1, new ManualShard(), "PLAINTEXT", InetAddress.getLoopbackAddress()), frame);
    }
}
