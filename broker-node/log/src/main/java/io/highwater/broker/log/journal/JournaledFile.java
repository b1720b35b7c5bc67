package io.highwater.broker.log.journal;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.ForwardingLogFile;
import io.highwater.broker.log.store.LogFile;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/// An open segment file that tracks how much of it is durable. It is only appended to and truncated, and never appended
/// to after a rename.
///
/// Thread-safety: same as [LogFile].
final class JournaledFile extends ForwardingLogFile {
    private static final long UNKNOWN = -1;

    private final Journal journal;
    private final byte[] name;
    private long end = UNKNOWN;
    private long durable = UNKNOWN;
    private long cuts;

    /// A position in the file, which the next truncation invalidates.
    record Mark(long position, long cuts) {}

    JournaledFile(Journal journal, LogFile file, byte[] name) {
        super(file);
        this.journal = journal;
        this.name = name;
    }

    synchronized Optional<Tail> tail() {
        return durable == UNKNOWN || end - durable > Tail.MAX_BYTES
                ? Optional.empty()
                : Optional.of(new Tail(this, mark(), (int) (end - durable), journal.changes()));
    }

    private synchronized Mark mark() {
        return new Mark(end, cuts);
    }

    synchronized void durableUpTo(Mark mark) {
        if (mark.cuts() == cuts) {
            durable = Math.max(durable, mark.position());
        }
    }

    @Override
    public void write(ByteBuf source, long position) {
        super.write(source, position);
        synchronized (this) {
            end = position + source.readableBytes();
        }
    }

    @Override
    public void truncate(long size) {
        var written = mark().position();
        // The remains of a failed append were never in a tail, so removing them needs no revocation.
        if (written == UNKNOWN || size < written) {
            journal.release(path());
            synchronized (this) {
                cuts++;
                end = UNKNOWN;
                durable = UNKNOWN;
            }
        }
        super.truncate(size);
    }

    @Override
    public void force() {
        var mark = mark();
        try {
            super.force();
        } catch (DirectoryFaultException e) {
            // The operating system reports lost pages only once, so a later checkpoint would not detect them.
            journal.fail(e);
            throw e;
        }
        durableUpTo(mark);
    }

    Journal journal() {
        return journal;
    }

    /// Returns the file's name as encoded in journal entries. The array must not be modified.
    byte[] name() {
        return name;
    }
}
