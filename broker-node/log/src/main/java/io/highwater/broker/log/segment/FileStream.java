package io.highwater.broker.log.segment;

import io.highwater.broker.log.store.LogFile;
import io.netty.buffer.Unpooled;
import java.io.InputStream;

/// An input stream over a range of a file. Closing the stream leaves the file open.
final class FileStream extends InputStream {
    private final LogFile file;
    private final long end;
    private long position;

    FileStream(LogFile file, long position, long end) {
        this.file = file;
        this.position = position;
        this.end = end;
    }

    @Override
    public int read() {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        var wanted = (int) Math.min(length, end - position);
        if (wanted == 0) {
            return length == 0 ? 0 : -1;
        }
        if (file.read(Unpooled.wrappedBuffer(target).setIndex(0, offset), position, wanted) < wanted) {
            throw new CorruptBatchException(file.path(), position, "the file has been cut");
        }
        position += wanted;
        return wanted;
    }
}
