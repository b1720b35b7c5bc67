package io.highwater.outbox.internal.testing;

/// A marker bean that only Spring's test framework adds. Without it, no `RecordingOutbox` is auto-configured.
public record TestContextMarker() {}
