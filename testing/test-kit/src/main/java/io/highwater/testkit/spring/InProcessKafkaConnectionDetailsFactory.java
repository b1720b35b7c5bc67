package io.highwater.testkit.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;

/// Provides `KafkaConnectionDetails` for an [InProcessKafka] with `@ServiceConnection`.
final class InProcessKafkaConnectionDetailsFactory
        extends ContainerConnectionDetailsFactory<InProcessKafka, KafkaConnectionDetails> {
    InProcessKafkaConnectionDetailsFactory() {
        super(ANY_CONNECTION_NAME, "org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails");
    }

    @Override
    protected KafkaConnectionDetails getContainerConnectionDetails(ContainerConnectionSource<InProcessKafka> source) {
        return new Details(source);
    }

    private static final class Details extends ContainerConnectionDetails<InProcessKafka>
            implements KafkaConnectionDetails {
        private Details(ContainerConnectionSource<InProcessKafka> source) {
            super(source);
        }

        @Override
        public List<String> getBootstrapServers() {
            return List.of(getContainer().getBootstrapServers());
        }

        @Override
        public @Nullable SslBundle getSslBundle() {
            return null;
        }

        @Override
        public String getSecurityProtocol() {
            return "PLAINTEXT";
        }
    }
}
