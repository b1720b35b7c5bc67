package io.highwater.outbox.internal.json;

import java.io.ByteArrayOutputStream;
import java.nio.BufferOverflowException;

/// Collects bytes up to a limit, so that writing a huge value ends before it fills the heap.
final class LimitedOutput extends ByteArrayOutputStream {
    private final int maxBytes;
    private boolean isExceeded;

    LimitedOutput(int maxBytes) {
        super(256);
        this.maxBytes = maxBytes;
    }

    /// Whether a write was refused. Jackson and the application's serializers may have wrapped the exception.
    boolean isExceeded() {
        return isExceeded;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (length > maxBytes - count) {
            isExceeded = true;
            throw new BufferOverflowException();
        }
        super.write(bytes, offset, length);
    }
}
