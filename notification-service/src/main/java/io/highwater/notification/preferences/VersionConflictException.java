package io.highwater.notification.preferences;

/// Another client has changed the preferences since they were read; nothing is changed.
public final class VersionConflictException extends RuntimeException {}
