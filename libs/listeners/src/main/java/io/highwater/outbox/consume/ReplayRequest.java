package io.highwater.outbox.consume;

import java.util.List;
import org.springframework.util.Assert;

/// Who asks for a replay, and why. Both are kept in the table `inbox_replay`.
///
/// @param operator 1 to 1,000 characters
/// @param reason up to 1,000 characters
/// @param acceptsMissingRecords whether to replay although a topic has lost its beginning
public record ReplayRequest(String operator, String reason, boolean acceptsMissingRecords) {
    private static final int MAX_CHARS = 1_000;

    /// @throws IllegalArgumentException if the operator is blank, or a text is too long or has a NUL character
    public ReplayRequest {
        Assert.hasText(operator, "the operator must not be blank");
        for (var text : List.of(operator, reason)) {
            Assert.isTrue(
                    text.length() <= MAX_CHARS && text.indexOf('\0') < 0,
                    "operator and reason must have at most 1,000 characters each, and no NUL");
        }
    }

    /// Creates a request that needs whole topics.
    public ReplayRequest(String operator, String reason) {
        this(operator, reason, false);
    }
}
