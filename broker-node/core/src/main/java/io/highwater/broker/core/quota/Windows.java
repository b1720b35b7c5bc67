package io.highwater.broker.core.quota;

/// The sample windows over which rates are averaged.
///
/// @param count the number of windows, including the current one; `quota.window.num`
/// @param sizeMs the length of one window, in milliseconds; `quota.window.size.seconds`
public record Windows(int count, long sizeMs) {
    public Windows {
        if (count < 1 || sizeMs < 1) {
            throw new IllegalArgumentException(
                    "The number and size of quota windows must be positive, but there are %s windows of %s ms"
                            .formatted(count, sizeMs));
        }
    }

    /// Returns the total length of all windows, in milliseconds.
    long spanMs() {
        return count * sizeMs;
    }
}
