package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.RefusedRequestException;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.limit.ConnectionMemory;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.highwater.broker.server.runtime.shard.ManualShard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConnectionTest {
    private static final int LARGE_BYTES = 100_000;

    private final List<CompletableFuture<Reply>> replies = new ArrayList<>();
    private final ManualShard shard = new ManualShard();
    private final RequestMemoryPool memory = new RequestMemoryPool(LARGE_BYTES, Usage.UNWATCHED);
    private final EmbeddedChannel channel = channel((_, _) -> {
        replies.add(new CompletableFuture<>());
        return replies.getLast();
    });

    private EmbeddedChannel channel(Dispatcher dispatcher) {
        var client = new ClientConnection(1, shard, "PLAINTEXT", InetAddress.getLoopbackAddress());
        return new EmbeddedChannel(new Connection(
                client,
                dispatcher,
                new ConnectionSettings(LARGE_BYTES, 10, -1),
                new NetworkMetrics(new MetricRegistry()),
                new FrameDecoder(LARGE_BYTES, Unpooled.buffer().alloc()),
                new BufferAccounting(
                        client, new Memory(memory, new ConnectionMemory(1 << 20, Usage.UNWATCHED)), "client"),
                () -> {}));
    }

    @Test
    void repliesGoOutInTheOrderOfTheRequests() {
        request();
        request();

        replies.get(1).complete(new Reply(List.of(answer(2))));
        replies.get(0).complete(new Reply(List.of(answer(1))));
        channel.flush();

        assertThat(channel.<ByteBuf>readOutbound().readByte()).isEqualTo((byte) 1);
        assertThat(channel.<ByteBuf>readOutbound().readByte()).isEqualTo((byte) 2);
    }

    @Test
    void aThrottledClientGetsItsAnswerAndIsNotListenedToForAWhile() {
        request();
        replies.getFirst().complete(new Reply(List.of(answer(1)), 500));
        request();

        assertThat(channel.<ByteBuf>readOutbound().readByte()).isEqualTo((byte) 1);
        assertThat(replies).hasSize(1);
        shard.pass(499);
        assertThat(replies).hasSize(1);

        shard.pass(1);

        assertThat(replies).hasSize(2);
    }

    @Test
    void aClientIsReadAgainOnceItHasTakenALargeAnswer() {
        var large = new Reply(List.of(Unpooled.buffer().writeZero(10)));
        var channel = channel((_, _) -> CompletableFuture.completedFuture(large));
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 2));

        request(channel);

        assertThat(channel.<ByteBuf>readOutbound().readableBytes()).isEqualTo(10);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void aLateReplyAboveTheWaterMarkGoesOutWhole() {
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 2));
        request();

        replies.getFirst().complete(new Reply(List.of(answer(1), answer(2))));

        assertThat(channel.outboundMessages()).hasSize(2);
    }

    @Test
    void aFloodOfRequestsIsServedInTurnsAndNotReadMeanwhile() {
        var flooded = channel((_, _) -> CompletableFuture.completedFuture(new Reply(List.of(answer(1)))));
        ByteBuf requests = Unpooled.buffer();
        for (int number = 0; number < 1_000; number++) {
            requests.writeInt(8).writeLong(0);
        }

        flooded.writeInbound(requests);

        assertThat(flooded.outboundMessages()).hasSize(16);
        assertThat(flooded.config().isAutoRead()).isFalse();

        for (int turn = 0; turn < 1_000 / 16; turn++) {
            shard.pass(0);
        }

        assertThat(flooded.outboundMessages()).hasSize(1_000);
        assertThat(flooded.config().isAutoRead()).isTrue();
    }

    @Test
    void whatAClientSentBeforeItClosedIsServedEvenAfterAReset() {
        for (int number = 0; number < 11; number++) {
            request();
        }
        ByteBuf unwanted = answer(1);

        channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        channel.close();
        replies.getFirst().complete(new Reply(List.of(unwanted)));
        channel.runPendingTasks();

        assertThat(replies).hasSize(11);
        assertThat(unwanted.refCnt()).isZero();
    }

    @Test
    void aReplyThatStandsBehindAFailedRequestIsGivenBack() {
        request();
        request();
        request();
        ByteBuf early = answer(2);
        ByteBuf late = answer(3);
        replies.get(1).complete(new Reply(List.of(early)));

        replies.get(0).completeExceptionally(new RefusedRequestException("no"));
        replies.get(2).complete(new Reply(List.of(late)));

        assertThat(channel.isOpen()).isFalse();
        assertThat(early.refCnt()).isZero();
        assertThat(late.refCnt()).isZero();
    }

    @Test
    void aReplyForAClientThatIsGoneIsGivenBack() {
        request();
        ByteBuf late = answer(1);

        channel.close();
        replies.getFirst().complete(new Reply(List.of(late)));

        assertThat(late.refCnt()).isZero();
    }

    /// Such as one with acks=all that waits for replicas: it is the node that takes its time.
    @Test
    void aLargeRequestInWorkKeepsItsMemoryWhileOthersWait() throws FrameViolationException {
        channel.writeInbound(Unpooled.buffer().writeInt(LARGE_BYTES).writeZero(10));
        channel.writeInbound(Unpooled.buffer().writeZero(LARGE_BYTES - 10));
        assertThat(replies).hasSize(1);
        shard.pass(60_000);

        assertThat(memory.claim(LARGE_BYTES - 1, shard.monotonicMs(), () -> {})).isEmpty();
        assertThat(channel.isOpen()).isTrue();

        replies.getFirst().complete(new Reply(List.of(answer(1))));

        assertThat(memory.used()).isZero();
    }

    private void request() {
        request(channel);
    }

    private static void request(EmbeddedChannel channel) {
        channel.writeInbound(Unpooled.buffer().writeInt(8).writeLong(0));
    }

    private static ByteBuf answer(int content) {
        return Unpooled.buffer().writeByte(content);
    }
}
