package io.highwater.broker.settings;

/// Whether the broker honors a setting, ignores it, or accepts only its default.
public enum Effect {
    /// The broker implements the setting.
    FULL,
    /// Every value is accepted but ignored: the setting tunes a mechanism that this broker does not have.
    NONE,
    /// Only the default is accepted, because the feature is missing and any other value would be misleading.
    UNAVAILABLE
}
