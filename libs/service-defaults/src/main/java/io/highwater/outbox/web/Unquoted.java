package io.highwater.outbox.web;

import jakarta.validation.Payload;

/// A constraint `payload` that omits the rejected value from the [Violation].
public interface Unquoted extends Payload {}
