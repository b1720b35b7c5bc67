package io.highwater.broker.server.net;

import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.server.security.tls.Tls;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateExpiredException;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits for the TLS handshake of an accepted connection. On success it removes itself from the pipeline; on failure it
/// logs one line and closes the connection.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
final class TlsHandshake extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(TlsHandshake.class);

    private final Tls tls;
    private final ClientConnection client;
    private final NetworkMetrics metrics;
    private final Consumer<ClientConnection> then;
    private boolean hasFailed;

    /// @param then receives the connection, with the principal of its certificate
    TlsHandshake(Tls tls, ClientConnection client, NetworkMetrics metrics, Consumer<ClientConnection> then) {
        this.tls = tls;
        this.client = client;
        this.metrics = metrics;
        this.then = then;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
            return;
        }
        if (!handshake.isSuccess()) {
            exceptionCaught(context, handshake.cause());
            return;
        }
        try {
            Principal user = tls.principal(
                    context.pipeline().get(SslHandler.class).engine().getSession());
            context.pipeline().replace(this, null, new FileCopier());
            then.accept(client.as(user));
        } catch (SSLException e) {
            exceptionCaught(context, e);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Plain disconnects are not logged, because health checks cause them.
        boolean hasLeft = cause instanceof IOException && !(cause instanceof SSLException);
        if (!hasFailed && !hasLeft) {
            metrics.loginFailed();
            LOG.atWarn()
                    .addKeyValue("connection", client.address().getHostAddress())
                    .addKeyValue("listener", client.listener())
                    .log("TLS handshake failed: {}", reason(cause));
        }
        hasFailed = true;
        context.close();
    }

    /// Describes the root cause. Non-TLS input is never shown, because it may contain a password.
    static String reason(Throwable failure) {
        return switch (failure) {
            case NotSslRecordException _ -> "the other side speaks plain text; check its security.protocol";
            case CertificateExpiredException expired -> "the certificate has expired: " + expired.getMessage();
            case CertPathBuilderException _ ->
                "the certificate is of an authority that is not trusted, or an intermediate certificate is missing";
            default -> failure.getCause() == null ? String.valueOf(failure.getMessage()) : reason(failure.getCause());
        };
    }
}
