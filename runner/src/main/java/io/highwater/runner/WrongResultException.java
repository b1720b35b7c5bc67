package io.highwater.runner;

/// Thrown when the platform has answered, but not as expected. Unlike a [PlatformException], it is never a reason to
/// ask again. The message states the expected and the actual result.
public final class WrongResultException extends RuntimeException {
    public WrongResultException(String message) {
        super(message);
    }
}
