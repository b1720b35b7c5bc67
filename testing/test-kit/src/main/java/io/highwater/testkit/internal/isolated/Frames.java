package io.highwater.testkit.internal.isolated;

import io.highwater.broker.server.api.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/// Converts between the broker's frames and the message classes of `kafka-clients`. Those classes are internal, but
/// they can build the error response of every API, and the kit packs the version that it was built with.
final class Frames {
    private Frames() {}

    static RequestHeader header(ByteBuf frame) {
        return RequestHeader.parse(frame.nioBuffer());
    }

    /// Parses a copy of the frame, so that the request stays valid after the frame is released.
    static AbstractRequest request(ByteBuf frame) {
        var bytes = ByteBuffer.wrap(ByteBufUtil.getBytes(frame));
        var header = RequestHeader.parse(bytes);
        return AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes))
                .request;
    }

    static ByteBuf frame(RequestHeader header, ApiMessage request) {
        return Unpooled.wrappedBuffer(
                RequestUtils.serialize(header.data(), header.headerVersion(), request, header.apiVersion()));
    }

    /// Parses a reply, and releases its buffers.
    static ApiMessage response(RequestHeader header, Reply reply) {
        var whole = reply.gather();
        try {
            var bytes = ByteBuffer.wrap(ByteBufUtil.getBytes(whole.skipBytes(Integer.BYTES)));
            return AbstractResponse.parseResponse(bytes, header).data();
        } finally {
            whole.release();
        }
    }

    static Reply reply(RequestHeader request, ApiMessage response, int throttleMs) {
        var header = request.toResponseHeader();
        var bytes = RequestUtils.serialize(header.data(), header.headerVersion(), response, request.apiVersion());
        var body = new byte[bytes.remaining()];
        bytes.get(body);
        return new Reply(Reply.of(body).parts(), throttleMs);
    }
}
