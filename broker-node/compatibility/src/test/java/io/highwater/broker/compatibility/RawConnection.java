package io.highwater.broker.compatibility;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/// Sends single requests that no client would send, such as the same batch again.
public final class RawConnection implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private int correlationId;

    /// @param address `host:port`
    public RawConnection(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        socket.setSoTimeout(TIMEOUT_MS);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /// @param <T> the response type of the request
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the API key determines the response type
    public <T extends AbstractResponse> T ask(AbstractRequest request) throws IOException {
        var header = new RequestHeader(request.apiKey(), request.version(), "raw", correlationId++);
        return (T) ask(header, request.serializeWithHeader(header));
    }

    /// Sends raw bytes, for requests that Kafka's request classes cannot produce.
    ///
    /// @param bytes the request's header and body
    public AbstractResponse ask(RequestHeader header, ByteBuffer bytes) throws IOException {
        out.writeInt(bytes.remaining());
        out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        out.flush();
        var answer = new byte[in.readInt()];
        in.readFully(answer);
        return AbstractResponse.parseResponse(ByteBuffer.wrap(answer), header);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
