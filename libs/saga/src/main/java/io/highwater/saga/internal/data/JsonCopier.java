package io.highwater.saga.internal.data;

import io.highwater.saga.engine.Copier;
import io.highwater.saga.store.ExactData;

/// Copies by storing and loading, so a function sees the same before and after a restart.
///
/// Thread-safety: any thread.
public final class JsonCopier<D> implements Copier<D> {
    private final SagaJson json;
    private final DataCodec<D> codec;
    private final D loaded;
    private final ExactData stored;

    /// @param loaded the data that was read from `stored`, and need not be written again
    public JsonCopier(SagaJson json, DataCodec<D> codec, D loaded, ExactData stored) {
        this.json = json;
        this.codec = codec;
        this.loaded = loaded;
        this.stored = stored;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An `equals` may look only at an id.
    public D copyData(D data) {
        return data == loaded ? codec.readAgain(stored) : codec.write(data).copy();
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
