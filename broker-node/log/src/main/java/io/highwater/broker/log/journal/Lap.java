package io.highwater.broker.log.journal;

import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.LogFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The frames found in one journal file at startup, and whether any are missing.
///
/// Each frame is durable before the next is written, so only the last one can be torn. A frame of the same lap after an
/// incomplete one therefore indicates corruption.
///
/// @param positions the file positions of the readable frames
/// @param repaired the number of frames with a flipped bit that was corrected
/// @param hasGaps whether frames are missing
record Lap(LogFile file, Frame.Stamp stamp, List<Long> positions, int repaired, boolean hasGaps) {
    private static final Frame.Stamp BLANK = new Frame.Stamp(0, 0);

    /// Scans a journal file. An erased file has no frames.
    static Lap of(LogFile file, Frame frame) {
        var claimed = frame.claim(file, 0).orElse(BLANK);
        var first = read(file, 0, frame);
        if (first.isEmpty() && claimed.equals(BLANK)) {
            return new Lap(file, BLANK, List.of(), 0, false);
        }
        var lap = walk(file, first.orElse(claimed), frame);
        // A torn first frame can be followed by frames of an erased lap, but those have the same salt.
        var isGarbled = lap.positions.isEmpty() && hasOtherSalt(file, claimed, frame);
        return isGarbled ? new Lap(file, claimed, List.of(), 0, true) : lap;
    }

    /// Reads a frame, correcting one flipped bit if necessary.
    static Optional<Frame.Stamp> read(LogFile file, long position, Frame frame) {
        return frame.read(file, position).or(() -> frame.readRepaired(file, position));
    }

    private static Lap walk(LogFile file, Frame.Stamp stamp, Frame frame) {
        var ours = Optional.of(stamp);
        var positions = new ArrayList<Long>();
        var repaired = 0;
        var hasGaps = false;
        var expected = 0L;
        var size = file.size();
        for (var position = 0L; position < size; position = Math.max(expected, position + Disk.BLOCK_BYTES)) {
            if (position != expected && !frame.claim(file, position).equals(ours)) {
                continue;
            }
            var whole = frame.read(file, position);
            if (whole.or(repairing(file, position, frame)).equals(ours)) {
                positions.add(position);
                repaired += whole.isEmpty() ? 1 : 0;
                hasGaps |= position != expected;
                expected = position + frame.size();
            }
        }
        return new Lap(file, stamp, positions, repaired, hasGaps);
    }

    private static Supplier<Optional<Frame.Stamp>> repairing(LogFile file, long position, Frame frame) {
        return () -> frame.readRepaired(file, position);
    }

    private static boolean hasOtherSalt(LogFile file, Frame.Stamp claimed, Frame frame) {
        var size = file.size();
        for (long position = Disk.BLOCK_BYTES; position < size; position += Disk.BLOCK_BYTES) {
            var found = frame.read(file, position);
            if (found.isPresent()) {
                return found.get().salt() != claimed.salt();
            }
        }
        return false;
    }
}
