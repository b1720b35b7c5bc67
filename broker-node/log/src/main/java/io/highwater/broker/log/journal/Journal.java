package io.highwater.broker.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.DiskFullException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A write-ahead journal for the segments of one log directory.
///
/// [#commit] copies the tails of segments into one frame. Two files alternate: when one is full, a *checkpoint* fsyncs
/// the segments that it refers to and erases it, while frames go to the other. If the journal cannot accept a frame, it
/// reports that, and the caller fsyncs each segment itself.
///
/// After the first disk failure it accepts and erases nothing, so the next startup finds all committed data.
///
/// Thread-safety: any thread. Methods block, and writes are serialized.
public final class Journal implements AutoCloseable {
    /// The maximum sum of [Tail#bytes] in one commit.
    public static final int MAX_COMMIT_BYTES = Frame.MAX_BYTES - Frame.HEADER_BYTES;

    /// The journal is disabled if the disk's free space is less than this multiple of the journal's size.
    private static final int MIN_ROOM_IN_JOURNALS = 8;

    private final Disk disk;
    private final Path directory;
    private final JournalSettings settings;
    private final boolean hasLosses;
    private final List<JournalFile> files;
    private final JournaledNames names = new JournaledNames();
    private final WriteBehind writeBehind = new WriteBehind();
    private @Nullable Frame frame;
    private long lap;
    /// The last erased lap. Laps up to this one need no replay.
    private long erasedLap = -1;

    private boolean isCheckpointDue;
    private volatile boolean isForcing;
    private boolean isClosed;
    private volatile @Nullable DirectoryFaultException fault;

    private Journal(Disk disk, Path directory, JournalSettings settings, boolean hasLosses) {
        this.hasLosses = hasLosses;
        this.disk = disk;
        this.directory = directory;
        this.settings = settings;
        var lapBytes = Math.ceilDiv(settings.bytes(), 2 * Disk.BLOCK_BYTES) * Disk.BLOCK_BYTES;
        this.files = JournalFile.paths(directory).stream()
                .map(path -> new JournalFile(disk, directory, path, lapBytes))
                .toList();
    }

    /// Replays the directory's previous journal and starts an empty one, whose files are created on first use.
    public static Journal open(Disk disk, Path directory, JournalSettings settings) {
        return open(disk, directory, settings, OptionalLong.empty());
    }

    /// Opens the journal, but does not replay one with `outdatedSalt`: another program has used the directory
    /// since.
    public static Journal open(Disk disk, Path directory, JournalSettings settings, OptionalLong outdatedSalt) {
        var hasLosses = Replay.run(disk, directory, settings.forces(), outdatedSalt);
        var fits = disk.usableBytes(directory) / MIN_ROOM_IN_JOURNALS >= settings.bytes();
        return new Journal(disk, directory, fits ? settings : JournalSettings.OFF, hasLosses);
    }

    /// Whether the previous journal could not be replayed completely.
    public boolean hasLosses() {
        return hasLosses;
    }

    /// Returns the salt, which distinguishes this journal's frames from those of other journals.
    public long salt() {
        return settings.salt();
    }

    /// Deletes a journal's files without replaying them.
    public static void discard(Disk disk, Path directory) {
        JournalFile.paths(directory).forEach(disk::delete);
    }

    /// Returns the disk through which all files of the directory must be opened and changed.
    public Disk disk() {
        return isOn() ? new JournaledDisk(disk, this) : disk;
    }

    /// Whether the journal is enabled. It is not if its size is 0, or the disk had too little space at startup.
    public boolean isOn() {
        return settings.bytes() > 0;
    }

    // ---- commits ----

    /// Makes the tails durable atomically. Their files must stay open until this method returns.
    ///
    /// @return false if the journal or the disk is full, or a tail may be stale
    /// @throws DirectoryFaultException if the disk fails or has failed earlier
    public synchronized boolean commit(List<Tail> tails) {
        requireNoFault();
        try {
            if (isClosed || !hasRoom() || !names.add(tails, lap) || !write(tails)) {
                return false;
            }
        } catch (DirectoryFaultException e) {
            fail(e);
            throw e;
        }
        for (var tail : tails) {
            tail.file.durableUpTo(tail.end);
            writeBehind.committed(tail.file.path(), tail.length);
        }
        return true;
    }

    private boolean hasRoom() {
        if (!file(lap).isFull()) {
            return true;
        }
        if (erasedLap < lap - 1) {
            return false;
        }
        lap++;
        isCheckpointDue = true;
        return true;
    }

    private boolean write(List<Tail> tails) {
        frame().clear();
        for (var tail : tails) {
            if (!frame().add(tail.file.name(), tail.file, tail.end.position() - tail.length, tail.length)) {
                return false;
            }
        }
        return append();
    }

    private boolean append() {
        return file(lap).append(frame(), new Frame.Stamp(settings.salt(), lap));
    }

    // ---- checkpoints ----

    /// Returns the due checkpoint or a write-behind step, each only once. Run it on another thread while commits
    /// continue. If it fails, the next commit throws.
    public synchronized Optional<Runnable> takeCheckpoint() {
        // One task at a time: the operating system reports lost pages to only one fsync of a file.
        if (isForcing) {
            return Optional.empty();
        }
        if (!isCheckpointDue) {
            return writeBehind.takeBusy().map(segment -> alone(() -> force(segment)));
        }
        isCheckpointDue = false;
        var full = lap - 1;
        var steps = writeBehind.takeSteps(names.upTo(full));
        return Optional.of(alone(() -> {
            steps.forEach(step -> settings.forces().forEach(step, this::force));
            erase(full);
        }));
    }

    private Runnable alone(Runnable forces) {
        isForcing = true;
        return () -> {
            try {
                forces.run();
            } catch (DirectoryFaultException e) {
                fail(e);
            } finally {
                isForcing = false;
            }
        };
    }

    /// Fsyncs a segment. A fault is stored instead of thrown, and prevents all later erasing.
    private void force(Path segment) {
        try {
            disk.force(segment);
        } catch (DirectoryFaultException e) {
            fail(e);
        }
    }

    private synchronized void erase(long upToLap) {
        requireNoFault();
        while (erasedLap < upToLap && !isClosed) {
            file(erasedLap + 1).erase(this::frame);
            names.erased(++erasedLap);
        }
    }

    /// Fsyncs all journaled segments and deletes the journal's files, which are then redundant.
    public synchronized void drain() {
        settings.forces().forEach(names.upTo(lap), this::force);
        erase(lap);
        lap++;
        files.forEach(JournalFile::delete);
    }

    // ---- revocation ----

    /// Revokes the entries of a path that is about to be truncated, renamed or deleted. Blocks only if it has any.
    void release(Path path) {
        var segments = names.changing(path);
        if (!segments.isEmpty()) {
            revoke(segments);
        }
    }

    private synchronized void revoke(List<Path> segments) {
        try {
            segments.forEach(this::force);
            requireNoFault();
            for (var segment : segments) {
                frame().clear();
                frame().revoke(nameOf(segment));
                if (!append()) {
                    drain();
                    return;
                }
            }
            names.revoked(segments);
        } catch (DirectoryFaultException e) {
            fail(e);
            throw e;
        }
    }

    // ---- failure and closing ----

    void fail(DirectoryFaultException cause) {
        if (fault == null) {
            fault = cause instanceof DiskFullException full ? full.asFaultOfForce(directory) : cause;
        }
    }

    private void requireNoFault() {
        var known = fault;
        if (known != null) {
            throw known;
        }
    }

    /// Closes the files, which remain for replay at the next start.
    @Override
    public synchronized void close() {
        isClosed = true;
        files.forEach(JournalFile::close);
    }

    // ---- accessors ----

    long changes() {
        return names.changes();
    }

    byte[] nameOf(Path segment) {
        return directory.relativize(segment).toString().getBytes(UTF_8);
    }

    private JournalFile file(long ofLap) {
        return files.get((int) (ofLap % files.size()));
    }

    private Frame frame() {
        if (frame == null) {
            frame = new Frame();
        }
        return frame;
    }
}
