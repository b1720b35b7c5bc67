package io.highwater.saga.engine;

/// The reason why a saga compensates.
///
/// @param reason a machine-readable code in upper case
/// @param detail a human-readable explanation
public record Failure(String reason, String detail) {
    /// The value for a saga that has not failed.
    public static final Failure NONE = new Failure("", "");

    /// A reply or signal did not arrive in time, or the saga's deadline passed.
    public static final String TIMED_OUT = "TIMED_OUT";

    /// An operator, or the service that started the saga, cancelled it.
    public static final String CANCELLED = "CANCELLED";

    /// A participant refused the step without a reason.
    public static final String REFUSED = "REFUSED";

    /// A local step, or a function that begins a step, threw at every attempt, or a `ForEach` list is too long.
    public static final String FAILED = "FAILED";

    /// The failure after an operator's cancellation. Customers may read it, so the operator's name and reason are only
    /// in the timeline.
    public static final Failure BY_OPERATOR = new Failure(CANCELLED, "cancelled by an operator");

    boolean isNone() {
        return equals(NONE);
    }
}
