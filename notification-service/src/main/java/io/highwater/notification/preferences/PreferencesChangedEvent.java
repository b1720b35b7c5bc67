package io.highwater.notification.preferences;

/// An application event that is published after a change of preferences has committed, so a listener cannot roll it
/// back. Deliveries that were postponed for quiet hours may be due now.
public record PreferencesChangedEvent(String userId) {}
