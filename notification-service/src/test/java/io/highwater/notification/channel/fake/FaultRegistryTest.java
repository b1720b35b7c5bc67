package io.highwater.notification.channel.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.Channel;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

class FaultRegistryTest {
    @Test
    void aConfiguredFaultFailsTheNextCallsWithoutADatabaseRow() {
        var fault = new ProviderFault(Channel.SMS, ProviderFault.ANY, FailureMode.UNAVAILABLE, 0, 2, 0, Duration.ZERO);
        var registry =
                new FaultRegistry(JdbcClient.create(new SimpleDriverDataSource()), List.of(fault), Clock.systemUTC());

        var failures = Stream.generate(() -> registry.takeNext(fault)).limit(4);

        assertThat(failures).containsExactly(true, true, false, false);
    }
}
