package io.highwater.notification.preferences;

/// An application event whose listeners must delete the user's addresses and messages. It is published inside the
/// transaction, so a listener that throws rolls back the whole erasure.
public record UserErasedEvent(String userId) {}
