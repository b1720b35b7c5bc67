package io.highwater.broker.log.journal;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.LogFile;
import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;

/// Copies the entries of a leftover journal back into the segments, and deletes the journal. If a crash interrupts the
/// replay, the next startup repeats it.
///
/// A journal that cannot be restored completely is reported, and its files are kept under another name. Each segment is
/// restored up to its first gap.
///
/// Blocking. One instance runs once.
final class Replay implements AutoCloseable {
    private static final String KEPT_SUFFIX = ".damaged";

    /// The size of the largest batch to compare, because a torn batch can declare any size.
    private static final int MAX_COMPARED_BYTES = 8 * 1024 * 1024;

    private final Disk disk;
    private final Path directory;
    private final Frame frame = new Frame();
    private final List<LogFile> files = new ArrayList<>();
    private final List<Lap> laps = new ArrayList<>();

    /// The sequence number of the last revoking entry, by segment name.
    private final Map<String, Long> revoked = new HashMap<>();

    private final Map<String, Optional<LogFile>> segments = new LinkedHashMap<>();

    /// The segments that end before the position of one of their journal entries.
    private final Set<String> incomplete = new TreeSet<>();

    /// The segments whose batches differ from their journal entries.
    private final Set<String> changed = new TreeSet<>();

    private Replay(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /// @param outdatedSalt the salt of a journal that is stale because another program has used the directory
    /// @return whether committed records may be missing
    static boolean run(Disk disk, Path directory, JournalSettings.Parallel forces, OptionalLong outdatedSalt) {
        var paths = JournalFile.paths(directory).stream().filter(disk::exists).toList();
        if (paths.isEmpty()) {
            return false;
        }
        try (var replay = new Replay(disk, directory)) {
            paths.forEach(replay::open);
            return replay.finish(forces, outdatedSalt);
        }
    }

    private void open(Path path) {
        files.add(disk.open(path));
        var lap = Lap.of(files.getLast(), frame);
        if (lap.repaired() > 0) {
            disk.reportDamage(
                    path, "a bit had flipped in %s of the journal's frames; it was repaired".formatted(lap.repaired()));
        }
        if (lap.hasGaps() || !lap.positions().isEmpty()) {
            laps.add(lap);
        }
    }

    private boolean finish(JournalSettings.Parallel forces, OptionalLong outdatedSalt) {
        laps.sort(Comparator.comparingLong(lap -> lap.stamp().lap()));
        var isOutdated = laps.stream()
                .anyMatch(lap -> outdatedSalt.equals(OptionalLong.of(lap.stamp().salt())));
        if (!isOutdated) {
            restore(forces);
        }
        var findings = isOutdated
                ? List.of("another program has used the directory since, so nothing was restored")
                : findings();
        // Remove the older lap first, because the newer one may revoke its entries.
        for (var lap : laps) {
            var path = lap.file().path();
            if (findings.isEmpty()) {
                disk.delete(path);
            } else {
                var kept = path.resolveSibling(path.getFileName() + KEPT_SUFFIX);
                disk.reportDamage(
                        path,
                        "%s. The journal is kept as %s".formatted(String.join("; ", findings), kept.getFileName()));
                disk.move(path, kept);
            }
            disk.forceDirectory(directory);
        }
        JournalFile.paths(directory).forEach(disk::delete);
        return !findings.isEmpty();
    }

    private List<String> findings() {
        var findings = new ArrayList<String>();
        if (laps.stream().anyMatch(Lap::hasGaps)) {
            findings.add("frames are damaged, and their records are lost here if the machine has lost power");
        }
        if (!incomplete.isEmpty()) {
            findings.add("acknowledged records are missing in " + incomplete);
        }
        if (!changed.isEmpty()) {
            findings.add("%s hold other records by now, and stay as they are".formatted(changed));
        }
        return findings;
    }

    private void restore(JournalSettings.Parallel forces) {
        forEachEntry((entry, number) -> {
            if (entry.revokes()) {
                revoked.put(entry.name(), number);
            }
        });
        forEachValidEntry((entry, segment) -> {
            if (holdsOtherBatch(segment, entry)) {
                changed.add(entry.name());
            }
        });
        forEachValidEntry(this::copy);
        forces.forEach(openSegments(), LogFile::force);
    }

    private void forEachValidEntry(BiConsumer<Frame.Entry, LogFile> visitor) {
        forEachEntry((entry, number) -> {
            if (number > revoked.getOrDefault(entry.name(), -1L) && !changed.contains(entry.name())) {
                segments.computeIfAbsent(entry.name(), this::segment)
                        .ifPresent(segment -> visitor.accept(entry, segment));
            }
        });
    }

    private void forEachEntry(ObjLongConsumer<Frame.Entry> visitor) {
        var number = 0L;
        for (var lap : laps) {
            for (long position : lap.positions()) {
                if (Lap.read(lap.file(), position, frame).isEmpty()) {
                    throw new DirectoryFaultException(
                            "read", lap.file().path(), position, new IOException("a frame has changed"));
                }
                for (var entry : frame.entries()) {
                    visitor.accept(entry, number++);
                }
            }
        }
    }

    /// Opens a segment, or returns empty if an operator has deleted it.
    private Optional<LogFile> segment(String name) {
        var path = directory.resolve(name);
        return disk.exists(path) ? Optional.of(disk.open(path)) : Optional.empty();
    }

    /// Whether the segment was rewritten. A crash leaves identical or torn batches, never a valid one with another
    /// CRC.
    private static boolean holdsOtherBatch(LogFile segment, Frame.Entry entry) {
        var ours = entry.bytes();
        var theirs = Unpooled.buffer();
        for (var at = 0; at + RecordBatch.HEADER_SIZE <= ours.readableBytes(); ) {
            var position = entry.position() + at;
            if (segment.read(theirs.clear(), position, RecordBatch.HEADER_SIZE) < RecordBatch.HEADER_SIZE) {
                return false;
            }
            var found = new RecordBatch(theirs, 0);
            var size = found.sizeInBytes();
            if (found.magic() != RecordBatch.MAGIC
                    || size < RecordBatch.HEADER_SIZE
                    || size > Math.min(segment.size() - position, MAX_COMPARED_BYTES)) {
                return false;
            }
            var written = new RecordBatch(ours, ours.readerIndex() + at);
            if (found.crc() != written.crc()) {
                return segment.read(theirs.clear(), position, size) == size && found.isValidCrc();
            }
            at += Math.max(written.sizeInBytes(), RecordBatch.HEADER_SIZE);
        }
        return false;
    }

    /// Writes an entry unless that would leave a hole. The bytes before it were durable or are in earlier entries.
    private void copy(Frame.Entry entry, LogFile segment) {
        if (entry.position() <= segment.size()) {
            segment.write(entry.bytes(), entry.position());
        } else {
            incomplete.add(entry.name());
        }
    }

    private List<LogFile> openSegments() {
        return segments.values().stream().flatMap(Optional::stream).toList();
    }

    @Override
    public void close() {
        openSegments().forEach(LogFile::close);
        files.forEach(LogFile::close);
    }
}
