package io.highwater.broker.server.net;

import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.server.security.Principal;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;

/// The connections of one listener that have not finished their TLS handshake or first login. Anyone can open them, so
/// when there are too many, the oldest is closed: a client that logs in promptly still succeeds.
///
/// Thread-safety: any thread.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
final class PendingLogins {
    private final long limit;
    private final Usage usage;
    private final LinkedHashSet<Channel> channels = new LinkedHashSet<>();

    PendingLogins(long limit, Usage usage) {
        this.limit = limit;
        this.usage = usage;
    }

    synchronized void add(Channel channel) {
        channels.add(channel);
        usage.changed(1);
        channel.closeFuture().addListener(_ -> remove(channel));
        if (channels.size() > limit) {
            Channel oldest = channels.getFirst();
            usage.refused(Principal.ANONYMOUS.name());
            remove(oldest);
            oldest.close();
        }
    }

    synchronized void remove(Channel channel) {
        if (channels.remove(channel)) {
            usage.changed(-1);
        }
    }
}
