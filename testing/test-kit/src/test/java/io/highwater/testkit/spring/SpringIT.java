package io.highwater.testkit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.testkit.EmbeddedBroker;
import io.highwater.testkit.HighwaterTest;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/// The three ways to connect a Spring application to the broker.
class SpringIT {
    @Nested
    @DirtiesContext
    @SpringBootTest(classes = Echo.class)
    @HighwaterTest(topics = "calls")
    class ByAnnotation {
        @Test
        void theApplicationUsesTheBrokerOfItsContext(EmbeddedBroker broker, @Autowired EmbeddedBroker bean) {
            assertThat(broker).isSameAs(bean);
            assertEchoes(broker);
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = Echo.class)
    class ByServiceConnectionOnAField {
        @ServiceConnection
        @RegisterExtension
        static final InProcessKafka KAFKA = new InProcessKafka();

        @Test
        void theApplicationUsesTheBrokerOfTheField() {
            assertEchoes(KAFKA.broker());
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = {Echo.class, Connections.class})
    class ByServiceConnectionOnABean {
        @Test
        void theApplicationUsesTheBrokerOfTheBean(@Autowired InProcessKafka kafka) {
            assertEchoes(kafka.broker());
        }
    }

    private static void assertEchoes(EmbeddedBroker broker) {
        broker.send("calls", "key", "hello", Map.of());

        broker.published("echoes").awaitValues("HELLO");
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(ServiceConnectionAutoConfiguration.class)
    static class Connections {
        @Bean
        @ServiceConnection
        InProcessKafka kafka() {
            return new InProcessKafka();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(KafkaAutoConfiguration.class)
    static class Echo {
        @Autowired
        private KafkaTemplate<String, String> kafka;

        @KafkaListener(
                groupId = "echo",
                topics = "calls",
                properties = {"auto.offset.reset=earliest", "fetch.max.wait.ms=20"})
        void echo(String call) {
            kafka.send("echoes", call.toUpperCase(Locale.ROOT));
        }
    }
}
