package io.highwater.broker.server.net;

import io.highwater.broker.log.segment.FileRecords;
import io.netty.buffer.ByteBuf;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.FileRegion;
import io.netty.channel.MessageSizeEstimator;

/// Adapts log file slices to Netty file regions, for zero-copy transfer to a socket.
final class FileRegions {
    /// Counts a file region with its real size, so that the write buffer's water marks detect slow readers. Netty's
    /// default estimator ignores a region's size.
    static final MessageSizeEstimator ESTIMATOR = () -> message -> switch (message) {
        case FileRegion region -> (int) Math.min(region.count(), Integer.MAX_VALUE);
        case ByteBuf buffer -> buffer.readableBytes();
        default -> 0;
    };

    private FileRegions() {}

    /// Wraps a slice, taking ownership. The region releases it once it is written or discarded.
    static FileRegion of(FileRecords records) {
        return new LogSlice(records);
    }

    /// Extends the only class that Netty sends with sendfile, but leaves the file open, because the log owns it.
    private static final class LogSlice extends DefaultFileRegion {
        private final FileRecords records;

        LogSlice(FileRecords records) {
            super(records.channel(), records.position(), records.sizeInBytes());
            this.records = records;
        }

        @Override
        protected void deallocate() {
            records.release();
        }
    }
}
