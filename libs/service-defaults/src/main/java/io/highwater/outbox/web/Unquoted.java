package io.highwater.outbox.web;

import jakarta.validation.Payload;

/// As the `payload` of a constraint: its [Violation] does not repeat the value.
public interface Unquoted extends Payload {}
