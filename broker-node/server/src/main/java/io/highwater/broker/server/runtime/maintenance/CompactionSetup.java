package io.highwater.broker.server.runtime.maintenance;

/// The log cleaner's settings. Rates and sizes that are too small to work are raised to the minimum.
///
/// @param threads the number of logs compacted in parallel; `log.cleaner.threads`
/// @param maxBytesPerSecond the total read and write rate; `log.cleaner.io.max.bytes.per.second`
/// @param mapBytes the total memory for key maps; `log.cleaner.dedupe.buffer.size`
/// @param bufferBytes the total memory for I/O buffers; `log.cleaner.io.buffer.size`
/// @param backoffMs the pause when no log is due; `log.cleaner.backoff.ms`
public record CompactionSetup(int threads, double maxBytesPerSecond, long mapBytes, int bufferBytes, long backoffMs) {
    private static final long LEAST_MAP_BYTES = 1024 * 1024;
    private static final int LEAST_BUFFER_BYTES = 4096;

    public CompactionSetup {
        maxBytesPerSecond = Math.max(1, maxBytesPerSecond);
        mapBytes = Math.max(LEAST_MAP_BYTES, mapBytes);
        bufferBytes = Math.max(LEAST_BUFFER_BYTES, bufferBytes);
    }
}
