package io.highwater.broker.log.cleanup;

/// Observes a compaction, on the thread that runs it. An observer may block to throttle disk I/O, and may abort the
/// compaction with a [CompactionCancelledException].
public interface CompactionObserver {
    /// An observer that never cancels the compaction.
    CompactionObserver NONE = new CompactionObserver() {
        @Override
        public void read(int bytes) {}

        @Override
        public void written(int bytes) {}
    };

    void read(int bytes);

    void written(int bytes);
}
