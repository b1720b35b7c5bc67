package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Usage;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PendingLoginsTest {
    @Test
    void theOldestStrangerMakesRoomAndAUserStays() {
        var pending = new PendingLogins(2, Usage.UNWATCHED);
        List<EmbeddedChannel> channels =
                Stream.generate(EmbeddedChannel::new).limit(4).toList();
        pending.add(channels.getFirst());
        pending.remove(channels.getFirst());

        channels.stream().skip(1).forEach(pending::add);

        assertThat(channels).extracting(EmbeddedChannel::isOpen).containsExactly(true, false, true, true);
    }
}
