package io.highwater.notification.preferences;

/// Within this process: what waits for the end of the user's quiet hours may be due now. Published after the
/// commit; the change stays, whatever a listener does.
public record PreferencesChangedEvent(String userId) {}
