package io.highwater.console.audit;

import io.highwater.console.access.Operator;
import java.util.UUID;

/// A form that an operator has sent, available to controllers as a method parameter.
///
/// @param id the same each time that this form is sent with these values, so it serves as an idempotency key
public record Submission(Operator operator, UUID id) {}
