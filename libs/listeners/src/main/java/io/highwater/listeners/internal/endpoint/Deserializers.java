package io.highwater.listeners.internal.endpoint;

import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;
import org.springframework.util.ClassUtils;

/// Determines the result type of a consumer's key or value deserializer.
enum Deserializers {
    KEY(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ErrorHandlingDeserializer.KEY_DESERIALIZER_CLASS),
    VALUE(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ErrorHandlingDeserializer.VALUE_DESERIALIZER_CLASS);

    private final String setting;
    private final String delegateSetting;

    Deserializers(String setting, String delegateSetting) {
        this.setting = setting;
        this.delegateSetting = delegateSetting;
    }

    String setting() {
        return setting;
    }

    /// Returns the deserializer's result type: `byte[]`, `String`, or `Object` for any other.
    Class<?> resultIn(ConsumerFactory<?, ?> consumers) {
        var instance = this == KEY ? consumers.getKeyDeserializer() : consumers.getValueDeserializer();
        var type = instance == null ? typeIn(consumers.getConfigurationProperties()) : instance.getClass();
        var result = resultOf(type);
        return result == byte[].class || result == String.class ? result : Object.class;
    }

    /// Returns false if the configured deserializer is certain not to return bytes. A custom deserializer may
    /// return them, for example after decryption.
    boolean mayGiveBytes(Map<?, ?> settings) {
        var type = typeIn(settings);
        var result = resultOf(type);
        return result == byte[].class || (result == Object.class && type.getTypeParameters().length == 0);
    }

    private Class<?> typeIn(Map<?, ?> settings) {
        var type = classOf(settings.get(setting));
        return type == ErrorHandlingDeserializer.class ? classOf(settings.get(delegateSetting)) : type;
    }

    private static Class<?> resultOf(Class<?> deserializer) {
        return ResolvableType.forClass(deserializer)
                .as(Deserializer.class)
                .getGeneric(0)
                .toClass();
    }

    /// Resolves a class or a class name. Returns `Object` for an invalid setting, which Kafka will report.
    private static Class<?> classOf(@Nullable Object setting) {
        if (setting instanceof Class<?> type) {
            return type;
        }
        var name = String.valueOf(setting).strip();
        return ClassUtils.isPresent(name, null) ? ClassUtils.resolveClassName(name, null) : Object.class;
    }
}
