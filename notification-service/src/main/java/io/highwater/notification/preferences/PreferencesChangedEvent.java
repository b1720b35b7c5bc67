package io.highwater.notification.preferences;

/// An application event: deliveries that wait for the end of the user's quiet hours may be due now. Published after the
/// commit; the change stays, whatever a listener does.
public record PreferencesChangedEvent(String userId) {}
