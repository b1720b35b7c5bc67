package io.highwater.runner.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PortsTest {
    @Test
    void anOffsetMovesEveryPortButThoseThatAreGiven() {
        Ports ports = Ports.of(1_000, Map.of("broker-1", 5_555));

        assertThat(ports.of("order-service")).isEqualTo(9_081);
        assertThat(ports.effectiveBootstrapServers()).isEqualTo("localhost:5555,localhost:10093,localhost:10094");
    }

    @Test
    void brokersBeyondTheUsualOnesHaveTheNextPorts() {
        assertThat(Ports.of(0, Map.of(), 5).effectiveBootstrapServers())
                .isEqualTo("localhost:9092,localhost:9093,localhost:9094,localhost:9095,localhost:9096");
    }

    @Test
    void aSingleBrokerIsJustTheBroker() {
        assertThat(Ports.of(0, Map.of(), 1).brokers()).containsExactly("broker");
    }

    @Test
    void aProcessThatIsNotThereIsNamedWithThoseThatAre() {
        assertThatThrownBy(() -> Ports.of(0, Map.of("brokre", 5_555)))
                .isInstanceOf(PlatformException.class)
                .hasMessageContaining("'brokre'")
                .hasMessageContaining("broker");
    }

    @Test
    void aTakenPortIsNamedWithWhoNeedsItAndWhatToDo() throws IOException {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Ports ports = new Ports(Map.of("broker", other.getLocalPort()), "");

            assertThat(ports.taken())
                    .singleElement()
                    .asString()
                    .contains("port " + other.getLocalPort(), "broker needs", "--port broker=", "--port-offset");
        }
    }

    @Test
    void aBrokerThatIsLeftOutNeedsNoPort() throws IOException {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Ports ports = new Ports(Map.of("broker", other.getLocalPort()), "kafka:9092");

            assertThat(ports.taken()).isEmpty();
            assertThat(ports.effectiveBootstrapServers()).isEqualTo("kafka:9092");
        }
    }
}
