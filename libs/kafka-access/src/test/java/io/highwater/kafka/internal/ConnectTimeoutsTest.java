package io.highwater.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.Test;

class ConnectTimeoutsTest {
    private final Map<String, Object> client = new HashMap<>(Map.of("bootstrap.servers", "localhost:1"));

    @Test
    void aClientGivesUpASilentAddressSoon() {
        assertThat(longestMs()).isLessThan(2_000);
    }

    @Test
    void aChosenTimeIsNotCutShort() {
        client.put("socket.connection.setup.timeout.ms", 20_000);

        assertThat(longestMs()).isGreaterThanOrEqualTo(20_000);
    }

    @Test
    void aSlowLoginGetsThrough() {
        client.put("security.protocol", "SASL_SSL");

        assertThat(longestMs()).isEqualTo(30_000);
    }

    private long longestMs() {
        ConnectTimeouts.addDefaults(client);
        return new AdminClientConfig(client).getLong("socket.connection.setup.timeout.max.ms");
    }
}
