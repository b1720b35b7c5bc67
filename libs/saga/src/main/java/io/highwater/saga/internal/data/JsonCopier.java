package io.highwater.saga.internal.data;

import io.highwater.saga.engine.Copier;
import io.highwater.saga.store.ExactData;
import java.util.function.Supplier;

/// Copies by storing and loading, so a function sees the same before and after a restart.
///
/// Thread-safety: any thread.
public final class JsonCopier<D> implements Copier<D> {
    private final SagaJson json;
    private final DataCodec<D> codec;
    private final D loaded;
    private final Supplier<ExactData> stored;

    /// @param loaded stands for the data in `stored`, and need not be written again
    public JsonCopier(SagaJson json, DataCodec<D> codec, D loaded, Supplier<ExactData> stored) {
        this.json = json;
        this.codec = codec;
        this.loaded = loaded;
        this.stored = stored;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An `equals` may look only at an id.
    public D copyData(D data) {
        return data == loaded
                ? codec.readAgain(stored.get())
                : codec.write(data).copy();
    }

    @Override
    public <E> E copyElement(Class<E> type, E element) {
        return new DataCodec<>(json, type).write(element).copy();
    }

    @Override
    public Object copyMessage(Object message) {
        return copyMessage(json, message);
    }

    /// A listener's class need not write all that it reads. Then the original is better than a copy.
    public static Object copyMessage(SagaJson json, Object message) {
        var encoded = new DataCodec<>(json, message.getClass()).encode(message);
        return encoded.differences().stream().allMatch(it -> it.given() == null) ? encoded.copy() : message;
    }
}
