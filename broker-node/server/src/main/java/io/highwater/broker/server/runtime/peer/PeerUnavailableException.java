package io.highwater.broker.server.runtime.peer;

/// Thrown when another node did not respond: it is unreachable, the connection broke, or the request timed out. The
/// request may or may not have been executed.
public final class PeerUnavailableException extends RuntimeException {
    public PeerUnavailableException(Peer peer, String reason) {
        super("%s %s".formatted(peer, reason));
    }
}
