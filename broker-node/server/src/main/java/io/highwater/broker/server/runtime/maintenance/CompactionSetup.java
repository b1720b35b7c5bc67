package io.highwater.broker.server.runtime.maintenance;

/// How this node compacts. What is too little to compact at all counts as the least that does.
///
/// @param threads           logs at the same time; `log.cleaner.threads`
/// @param maxBytesPerSecond read and written by all of them; `log.cleaner.io.max.bytes.per.second`
/// @param mapBytes          memory of all of them for keys; `log.cleaner.dedupe.buffer.size`
/// @param bufferBytes       memory of all of them for reading and writing; `log.cleaner.io.buffer.size`
/// @param backoffMs         how long to wait when nothing is due; `log.cleaner.backoff.ms`
public record CompactionSetup(int threads, double maxBytesPerSecond, long mapBytes, int bufferBytes, long backoffMs) {
    private static final long LEAST_MAP_BYTES = 1024 * 1024;
    private static final int LEAST_BUFFER_BYTES = 4096;

    public CompactionSetup {
        maxBytesPerSecond = Math.max(1, maxBytesPerSecond);
        mapBytes = Math.max(LEAST_MAP_BYTES, mapBytes);
        bufferBytes = Math.max(LEAST_BUFFER_BYTES, bufferBytes);
    }
}
