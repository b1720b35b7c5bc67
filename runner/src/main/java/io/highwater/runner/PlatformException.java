package io.highwater.runner;

/// The platform cannot do what was asked for. The message is for the person at the keyboard: what is wrong and what to
/// do.
public class PlatformException extends RuntimeException {
    public PlatformException(String message) {
        super(message);
    }

    public PlatformException(String message, Throwable cause) {
        super(message, cause);
    }
}
