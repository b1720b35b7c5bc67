package io.highwater.testkit;

import io.highwater.outbox.internal.json.EnumNames;
import tools.jackson.databind.json.JsonMapper;

/// A JSON [PayloadFormat] that uses the project's Jackson 3.
public final class JsonFormat implements PayloadFormat {
    private final JsonMapper mapper;

    /// Creates a format with Jackson's default settings.
    public JsonFormat() {
        this(JsonMapper.shared());
    }

    public JsonFormat(JsonMapper mapper) {
        this.mapper = withEnumNames(mapper);
    }

    /// Adds the outbox library's enum serialization, if that library is on the class path.
    private static JsonMapper withEnumNames(JsonMapper mapper) {
        try {
            return EnumNames.addTo(mapper);
        } catch (NoClassDefFoundError withoutOutbox) {
            return mapper;
        }
    }

    @Override
    public byte[] write(Object payload) {
        return mapper.writeValueAsBytes(payload);
    }

    @Override
    public <T> T read(byte[] value, Class<T> type) {
        return mapper.readValue(value, type);
    }
}
