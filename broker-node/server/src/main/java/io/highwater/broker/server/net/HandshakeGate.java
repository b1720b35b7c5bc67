package io.highwater.broker.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;

/// Holds back input from the TLS handler during the handshake until [HandshakeThrottle] admits it. Reading pauses
/// meanwhile.
///
/// Thread-safety: none; owned by the event loop of its channel.
final class HandshakeGate extends ChannelInboundHandlerAdapter {
    private final HandshakeThrottle pace;
    private final ArrayDeque<ByteBuf> unread = new ArrayDeque<>();
    private boolean isWaiting;
    private boolean isUnderWay;

    HandshakeGate(HandshakeThrottle pace) {
        this.pace = pace;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        unread.addLast((ByteBuf) message);
        if (!isWaiting) {
            isWaiting = true;
            pace.run(() -> pass(context), isUnderWay);
        }
        if (isWaiting) {
            context.channel().config().setAutoRead(false);
        }
    }

    /// Suppresses the event, because the TLS handler would request more input.
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {}

    private void pass(ChannelHandlerContext context) {
        isWaiting = false;
        isUnderWay = true;
        if (unread.isEmpty()) {
            return;
        }
        context.channel().config().setAutoRead(true);
        while (!unread.isEmpty()) {
            context.fireChannelRead(unread.removeFirst());
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        unread.forEach(ByteBuf::release);
        unread.clear();
        context.fireChannelInactive();
    }
}
