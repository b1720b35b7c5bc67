package io.highwater.broker.log.segment;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/// The file names of a segment: the base offset in 20 digits, and a suffix.
public final class SegmentNames {
    public static final String LOG = ".log";
    /// The suffix of the offset index.
    public static final String INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    /// The suffix of the index of aborted transactions.
    public static final String TXN_INDEX = ".txnindex";
    /// The suffixes of all files of a segment.
    public static final List<String> SUFFIXES = List.of(LOG, INDEX, TIME_INDEX, TXN_INDEX);
    /// The additional suffix of a file that awaits deletion.
    public static final String DELETED = ".deleted";
    /// The additional suffix of a file that compaction is writing.
    public static final String CLEANED = ".cleaned";
    /// The additional suffix of a compacted file that is complete and about to replace its sources.
    public static final String SWAP = ".swap";

    private static final int DIGITS = 20;

    private SegmentNames() {}

    /// Returns the path of the segment or snapshot file at `offset`.
    public static Path file(Path directory, long offset, String suffix) {
        return directory.resolve(name(offset, suffix));
    }

    /// Returns the file name: the zero-padded offset and the suffix.
    public static String name(long offset, String suffix) {
        var digits = Long.toString(offset);
        return "0".repeat(DIGITS - digits.length()) + digits + suffix;
    }

    /// Parses the offset from a file name with this suffix, or returns empty for any other name.
    public static OptionalLong offset(String name, String suffix) {
        if (name.length() != DIGITS + suffix.length() || !name.endsWith(suffix)) {
            return OptionalLong.empty();
        }
        try {
            var offset = Long.parseLong(name, 0, DIGITS, 10);
            return offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
        } catch (NumberFormatException _) {
            return OptionalLong.empty();
        }
    }
}
