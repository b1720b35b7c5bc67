package io.highwater.saga.engine;

/// Why a saga compensates.
///
/// @param reason upper-case code, for programs
/// @param detail for people
public record Failure(String reason, String detail) {
    /// The saga does not compensate.
    public static final Failure NONE = new Failure("", "");

    /// A participant stayed silent, or the saga took too long.
    public static final String TIMED_OUT = "TIMED_OUT";

    /// An operator, or the service that started the saga, cancelled it.
    public static final String CANCELLED = "CANCELLED";

    /// A participant refused, and gave no reason.
    public static final String REFUSED = "REFUSED";

    /// The code of a local step, or a function that begins a step, threw at each attempt.
    public static final String FAILED = "FAILED";

    boolean isNone() {
        return equals(NONE);
    }
}
