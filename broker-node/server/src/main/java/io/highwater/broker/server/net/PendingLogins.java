package io.highwater.broker.server.net;

import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.server.security.Principal;
import io.netty.channel.Channel;
import java.util.LinkedHashSet;

/// The connections of one listener that have not finished their TLS handshake or their first login. Any stranger can
/// open them. When there are too many, the oldest is closed, so a client that logs in promptly gets through.
///
/// Thread-safety: any thread.
@SuppressWarnings("FutureReturnValueIgnored") // Netty tells failures of a channel to the channel itself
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
