package io.highwater.saga.internal.data;

import io.highwater.saga.engine.Copier;
import io.highwater.saga.engine.Decision.Command;
import io.highwater.saga.internal.store.ExactData;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Copies values by a JSON round trip, so that a function sees the same value before and after a restart.
///
/// Thread-safety: any thread.
public final class JsonCopier<D> implements Copier<D> {
    private final SagaJson json;
    private final DataCodec<D> codec;
    private final D loaded;
    private final Supplier<ExactData> stored;
    private final Consumer<Command> commandCheck;

    /// @param loaded the object that represents `stored`, and therefore need not be serialized again
    public JsonCopier(
            SagaJson json, DataCodec<D> codec, D loaded, Supplier<ExactData> stored, Consumer<Command> commandCheck) {
        this.json = json;
        this.codec = codec;
        this.loaded = loaded;
        this.stored = stored;
        this.commandCheck = commandCheck;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The data's `equals` may compare only an id.
    public D copyData(D data) {
        return data == loaded
                ? codec.readAgain(stored.get())
                : codec.write(data, stored.get()).copy();
    }

    @Override
    public <E> E copyElement(Class<E> type, E element) {
        return new DataCodec<>(json, type).write(element).copy();
    }

    @Override
    public Object copyMessage(Object message) {
        return new DataCodec<>(json, message.getClass()).write(message).copy();
    }

    @Override
    public void requireSendable(Command command) {
        commandCheck.accept(command);
    }
}
