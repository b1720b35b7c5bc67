package io.highwater.outbox;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Batches writes of rows that are not read before the commit. Within [#together], rows are buffered until it ends, so
/// a listener writes the rows of many messages with one statement. Elsewhere, rows are written immediately.
///
/// Thread-safety: each transaction has its own buffer.
///
/// @param <T> the row type
public final class BatchWriter<T> {
    private final Consumer<List<T>> statement;

    /// @param statement writes rows in the current transaction
    public BatchWriter(Consumer<List<T>> statement) {
        this.statement = statement;
    }

    /// Runs `work`, and then writes the rows that it has added in the current transaction.
    ///
    /// @throws IllegalStateException without a transaction
    public static void together(Runnable work) {
        var batch = new Batch();
        TransactionSynchronizationManager.registerSynchronization(batch);
        batch.resume();
        try {
            work.run();
        } finally {
            batch.suspend();
            batch.open = false;
        }
        batch.write();
    }

    /// Writes the buffered rows of all writers in the current transaction.
    public static void flushAll() {
        if (TransactionSynchronizationManager.getResource(Batch.class) instanceof Batch batch) {
            batch.write();
        }
    }

    public void add(List<T> rows) {
        if (TransactionSynchronizationManager.getResource(Batch.class) instanceof Batch batch) {
            rows.forEach(row -> batch.waiting.add(new Waiting(this, row)));
        } else {
            write(rows);
        }
    }

    /// Writes this writer's buffered rows, so that a following query sees them.
    public void flush() {
        if (TransactionSynchronizationManager.getResource(Batch.class) instanceof Batch batch) {
            write(batch);
        }
    }

    @SuppressWarnings("unchecked") // A writer's buffered rows were all passed to its `add`.
    private void write(Batch batch) {
        var rows = batch.waiting.stream()
                .filter(each -> each.writer().equals(this))
                .map(each -> (T) each.row())
                .toList();
        batch.waiting.removeIf(each -> each.writer().equals(this));
        write(rows);
    }

    private void write(List<T> rows) {
        if (!rows.isEmpty()) {
            statement.accept(rows);
        }
    }

    private record Waiting(BatchWriter<?> writer, Object row) {}

    /// The row buffer of one transaction. It is unbound during inner transactions, and honours savepoints.
    private static final class Batch implements TransactionSynchronization {
        private final Map<Object, List<Waiting>> atSavepoints = new HashMap<>();
        private List<Waiting> waiting = new ArrayList<>();
        private boolean open = true;

        void write() {
            while (!waiting.isEmpty()) {
                waiting.getFirst().writer().write(this);
            }
        }

        @Override
        public void suspend() {
            TransactionSynchronizationManager.unbindResourceIfPossible(Batch.class);
        }

        @Override
        public void resume() {
            if (open) {
                TransactionSynchronizationManager.bindResource(Batch.class, this);
            }
        }

        @Override
        public void savepoint(Object savepoint) {
            atSavepoints.put(savepoint, List.copyOf(waiting));
        }

        @Override
        public void savepointRollback(Object savepoint) {
            waiting = new ArrayList<>(atSavepoints.getOrDefault(savepoint, List.of()));
        }
    }
}
