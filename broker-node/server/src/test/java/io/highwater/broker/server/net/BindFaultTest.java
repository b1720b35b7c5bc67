package io.highwater.broker.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.BindException;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BindFaultTest {
    @ParameterizedTest
    @CsvSource({"192.0.2.1, 9092, FOREIGN_ADDRESS", "127.0.0.1, 92, PRIVILEGED_PORT", "127.0.0.1, 9092, PORT_IN_USE"})
    void theReasonIsFoundWithoutTheWordsOfTheSystem(String host, int port, BindFault expected) {
        assertThat(BindFault.of(new InetSocketAddress(host, port), new BindException("Fehler")))
                .isEqualTo(expected);
    }
}
