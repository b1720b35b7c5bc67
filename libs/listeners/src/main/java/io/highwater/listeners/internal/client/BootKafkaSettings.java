package io.highwater.listeners.internal.client;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.boot.kafka.autoconfigure.SslBundleSslEngineFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.StringUtils;

/// The client settings that Spring Boot makes of `spring.kafka.*`. Its `KafkaConfigBuilder` is not in Spring Boot 4.1.
@SuppressWarnings("removal")
public final class BootKafkaSettings {
    private BootKafkaSettings() {}

    public static Map<String, Object> consumer(KafkaProperties properties) {
        return properties.buildConsumerProperties();
    }

    public static Map<String, Object> consumer(KafkaProperties properties, KafkaConnectionDetails connection) {
        return connected(consumer(properties), connection.getConsumer());
    }

    public static Map<String, Object> producer(KafkaProperties properties, KafkaConnectionDetails connection) {
        return connected(properties.buildProducerProperties(), connection.getProducer());
    }

    private static Map<String, Object> connected(
            Map<String, Object> properties, KafkaConnectionDetails.Configuration connection) {
        var settings = new HashMap<>(properties);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, connection.getBootstrapServers());
        if (StringUtils.hasLength(connection.getSecurityProtocol())) {
            settings.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, connection.getSecurityProtocol());
        }
        if (connection.getSslBundle() != null) {
            settings.put(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, SslBundleSslEngineFactory.class);
            settings.put(SslBundle.class.getName(), connection.getSslBundle());
        }
        return settings;
    }
}
