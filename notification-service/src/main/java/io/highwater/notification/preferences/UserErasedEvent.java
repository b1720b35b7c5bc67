package io.highwater.notification.preferences;

/// An application event: whatever holds addresses or texts of the user must delete them. Published inside the
/// transaction, so a listener that throws undoes the whole erasure.
public record UserErasedEvent(String userId) {}
