package io.highwater.broker.log.cleanup;

/// Observes a compaction, on the thread that runs it. An observer may block to throttle disk I/O, and may abort the
/// compaction with a [CompactionCancelledException].
public interface CompactionObserver {
    /// An observer that never stops it.
    CompactionObserver NONE = new CompactionObserver() {
        @Override
        public void read(int bytes) {}

        @Override
        public void written(int bytes) {}
    };

    /// `bytes` bytes were read.
    void read(int bytes);

    /// `bytes` bytes were written.
    void written(int bytes);
}
