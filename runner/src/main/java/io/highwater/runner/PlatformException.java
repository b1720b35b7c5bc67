package io.highwater.runner;

/// Thrown when a command fails. The message is shown to the user, and states the problem and the remedy.
public class PlatformException extends RuntimeException {
    public PlatformException(String message) {
        super(message);
    }

    public PlatformException(String message, Throwable cause) {
        super(message, cause);
    }
}
