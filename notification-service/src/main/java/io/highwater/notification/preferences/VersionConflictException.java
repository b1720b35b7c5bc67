package io.highwater.notification.preferences;

/// Thrown if another client has changed the preferences since they were read. The change is rolled back.
public final class VersionConflictException extends RuntimeException {}
