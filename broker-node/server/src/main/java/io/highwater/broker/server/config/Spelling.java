package io.highwater.broker.server.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/// Distinguishes a misspelled key from the key of a plug-in, a vendor or another Kafka release.
final class Spelling {
    /// Maximum edit distance of a typo. Keys that Kafka removed since 2.8 are at least four edits from any current
    /// key.
    private static final int FEW_LETTERS = 2;

    private Spelling() {}

    /// Returns the closest known key if the given one looks like a typo.
    static Optional<String> meant(String key, Collection<String> known) {
        String plain = key.toLowerCase(Locale.ROOT).replace('_', '.').replace('-', '.');
        return known.stream()
                .filter(candidate -> distance(candidate, plain) <= FEW_LETTERS)
                .min(Comparator.comparingInt(candidate -> distance(candidate, plain)));
    }

    /// Returns the edit distance: insertions, deletions, substitutions and swaps of adjacent characters.
    private static int distance(String left, String right) {
        if (Math.abs(left.length() - right.length()) > FEW_LETTERS) {
            return Integer.MAX_VALUE;
        }
        int[][] distances = new int[left.length() + 1][right.length() + 1];
        for (int row = 0; row <= left.length(); row++) {
            for (int column = 0; column <= right.length(); column++) {
                distances[row][column] =
                        row == 0 || column == 0 ? row + column : step(distances, left, row, right, column);
            }
        }
        return distances[left.length()][right.length()];
    }

    private static int step(int[][] distances, String left, int row, String right, int column) {
        boolean isSame = left.charAt(row - 1) == right.charAt(column - 1);
        int fewest = Math.min(
                distances[row - 1][column - 1] + (isSame ? 0 : 1),
                Math.min(distances[row - 1][column], distances[row][column - 1]) + 1);
        boolean isSwapped = row > 1
                && column > 1
                && left.charAt(row - 1) == right.charAt(column - 2)
                && left.charAt(row - 2) == right.charAt(column - 1);
        return isSwapped ? Math.min(fewest, distances[row - 2][column - 2] + 1) : fewest;
    }
}
