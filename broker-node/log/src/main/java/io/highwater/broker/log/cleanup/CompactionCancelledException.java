package io.highwater.broker.log.cleanup;

/// Signals that a compaction was cancelled because the log has changed or is closing. This is not a failure.
public final class CompactionCancelledException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CompactionCancelledException(String reason) {
        super(reason, null, false, false);
    }
}
