package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.RequestHeader;
import io.highwater.broker.protocol.message.ResponseHeader;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A simulated Kafka client, which pipelines its requests on a connection to each broker.
final class Client {
    private static final int SIZE_BYTES = 4;

    private final String name;
    private final Simulation simulation;
    private final IntConsumer onBroken;
    private final List<Line> lines = new ArrayList<>();
    private int correlationId;

    Client(String name, Simulation simulation) {
        this(name, simulation, _ -> {});
    }

    /// @param onBroken called with the remote node's id when an established connection breaks
    Client(String name, Simulation simulation, IntConsumer onBroken) {
        this.name = name;
        this.simulation = simulation;
        this.onBroken = onBroken;
    }

    /// Parses a response of a given version; implemented by the `read` method of generated messages.
    interface Reading<R> {
        R read(MessageReader in, short version);
    }

    /// Thrown when there is no response. The request may or may not have arrived.
    static final class NoAnswerException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NoAnswerException(String message) {
            super(message, null, false, false);
        }
    }

    String name() {
        return name;
    }

    /// Sends a request and waits for the response, on a fiber.
    ///
    /// @throws NoAnswerException if the connection breaks or the request times out
    <R> R ask(int node, ApiKey key, int version, Message request, Reading<R> reading, long timeoutMs) {
        return Fibers.await(send(node, key, version, request, reading, timeoutMs));
    }

    /// Sends a request. A timeout closes the connection, as in real clients, because a late response would be
    /// mistaken for that of another request.
    <R> CompletionStage<R> send(
            int node, ApiKey key, int version, Message request, Reading<R> reading, long timeoutMs) {
        return send(line(node, false), key, version, request, reading, timeoutMs);
    }

    /// Variant of [#send] on an otherwise idle connection, for a request whose response may be delayed.
    <R> CompletionStage<R> sendApart(
            int node, ApiKey key, int version, Message request, Reading<R> reading, long timeoutMs) {
        return send(line(node, true), key, version, request, reading, timeoutMs);
    }

    private Line line(int node, boolean apart) {
        for (Line line : lines) {
            if (line.node == node && line.apart == apart && (!apart || line.awaited.isEmpty())) {
                return line;
            }
        }
        var line = new Line(node, apart);
        lines.add(line);
        return line;
    }

    private <R> CompletionStage<R> send(
            Line open, ApiKey key, int version, Message request, Reading<R> reading, long timeoutMs) {
        var answer = open.send(key, (short) version, request, reading);
        simulation.fibers().limit(answer, timeoutMs, new NoAnswerException("time is up"));
        return answer.whenComplete((_, error) -> {
            if (error != null) {
                open.close();
                // Close idle connections, as a node does: if the peer died silently, each would cost a timeout.
                List.copyOf(lines).stream()
                        .filter(spare ->
                                open.apart && spare.apart && spare.node == open.node && spare.awaited.isEmpty())
                        .forEach(Line::close);
            }
        });
    }

    /// An open connection and its pending responses, in order.
    private final class Line implements SimulatedNetwork.Listener {
        private final int node;
        private final boolean apart;
        private final SimulatedNetwork.End end;
        private final Map<Integer, Awaited<?>> awaited = new LinkedHashMap<>();
        private boolean established;
        private boolean closed;

        private record Awaited<R>(ApiKey key, short version, Reading<R> reading, CompletableFuture<R> answer) {
            void read(MessageReader in, int node, Client client) {
                R response = reading.read(in, version);
                client.simulation.detail(() -> "%s is answered by node%s %s".formatted(client.name, node, response));
                answer.complete(response);
            }
        }

        Line(int node, boolean apart) {
            this.node = node;
            this.apart = apart;
            SimulatedNode server = simulation.node(node);
            var connection = simulation.network().connect(name, server.host());
            this.end = connection.client;
            end.listen(this);
            simulation.time().after(simulation.time().jitterNs(100_000), () -> {
                if (!simulation.network().isCut(name, server.host())) {
                    established = server.accept(connection);
                }
            });
        }

        <R> CompletableFuture<R> send(ApiKey key, short version, Message request, Reading<R> reading) {
            var answer = new CompletableFuture<R>();
            int number = ++correlationId;
            awaited.put(number, new Awaited<>(key, version, reading, answer));
            simulation.detail(() -> "%s asks node%s %s".formatted(name, node, request));
            end.send(encode(key, version, number, request));
            return answer;
        }

        private byte[] encode(ApiKey key, short version, int number, Message request) {
            var writer = new MessageWriter(Unpooled.buffer());
            writer.writeInt(0);
            new RequestHeader()
                    .requestApiKey(key.id())
                    .requestApiVersion(version)
                    .correlationId(number)
                    .clientId(name)
                    .write(writer, key.requestHeaderVersion(version));
            request.write(writer, version);
            writer.setInt(0, writer.size() - SIZE_BYTES);
            ByteBuf all = Unpooled.buffer(writer.size());
            for (Object part : writer.parts()) {
                ByteBuf bytes = part instanceof BufferRecords(ByteBuf records) ? records : (ByteBuf) part;
                all.writeBytes(bytes, bytes.readerIndex(), bytes.readableBytes());
            }
            return ByteBufUtil.getBytes(all);
        }

        @Override
        public void received(byte[] bytes) {
            if (closed) {
                return;
            }
            ByteBuf frame = Unpooled.wrappedBuffer(bytes, SIZE_BYTES, bytes.length - SIZE_BYTES);
            @Nullable Awaited<?> request = awaited.remove(frame.getInt(0));
            if (request == null) {
                simulation.fail("%s was answered what it did not ask".formatted(name), null);
                return;
            }
            var reader = new MessageReader(frame);
            ResponseHeader.read(reader, request.key().responseHeaderVersion(request.version()));
            request.read(reader, node, Client.this);
        }

        @Override
        public void broken() {
            boolean isNews = established && !closed;
            close();
            if (isNews) {
                onBroken.accept(node);
            }
        }

        void close() {
            if (!closed) {
                closed = true;
                lines.remove(this);
                end.close();
                var unanswered = new ArrayList<>(awaited.values());
                awaited.clear();
                unanswered.forEach(request ->
                        request.answer().completeExceptionally(new NoAnswerException("the connection broke")));
            }
        }
    }
}
