package io.highwater.saga.testing;

import io.highwater.outbox.LogText;
import io.highwater.saga.engine.Copier;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.internal.data.DataCodec;
import io.highwater.saga.internal.data.SagaJson;
import io.highwater.saga.internal.store.ExactData;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/// Performs the library's JSON round trip of saga data, without a database.
final class SimulatedStorage<D> implements Copier<D> {
    private static final Logger LOG = LoggerFactory.getLogger(SagaTester.class);

    /// The default mapper, which registers the Jackson modules on the class path, as Spring Boot does.
    private static final SagaJson DEFAULT_JSON =
            new SagaJson(JsonMapper.builder().findAndAddModules().build());

    private final SagaJson json;
    private final DataCodec<D> codec;
    private final boolean hasOwnMapper;
    private boolean warned;

    SimulatedStorage(SagaDefinition<D> definition, @Nullable JsonMapper mapper) {
        this.json = mapper == null ? DEFAULT_JSON : new SagaJson(mapper);
        this.codec = new DataCodec<>(json, definition);
        this.hasOwnMapper = mapper != null;
        if (hasOwnMapper) {
            json.requireStorable(definition);
        }
    }

    D load(String stored) {
        return codec.read(new ExactData(stored));
    }

    @Override
    public D copyData(D data) {
        return copyOf(data, () -> codec.write(data).copy());
    }

    @Override
    public <E> E copyElement(Class<E> type, E element) {
        return copyOf(element, () -> new DataCodec<>(json, type).write(element).copy());
    }

    @Override
    public Object copyMessage(Object message) {
        return copyOf(
                message,
                () -> new DataCodec<>(json, message.getClass()).write(message).copy());
    }

    /// Returns a copy, or the original if the default mapper fails, since it may only lack an application module.
    private <T> T copyOf(T value, Supplier<T> copy) {
        try {
            return copy.get();
        } catch (IllegalArgumentException e) {
            if (hasOwnMapper || e.getCause() == null) {
                throw e;
            }
            if (!warned) {
                warned = true;
                LOG.warn(
                        "this test skips the JSON round trip, because the default mapper fails; pass the application's mapper to jsonMapper(…): {}",
                        LogText.of(e.getMessage()));
            }
            return value;
        }
    }

    /// Whether two commands are equal. Also compares their fields, because a class may not implement `equals`.
    boolean isSame(Object command, Object repeated) {
        return command.equals(repeated) || json.differences(command, repeated).isEmpty();
    }
}
