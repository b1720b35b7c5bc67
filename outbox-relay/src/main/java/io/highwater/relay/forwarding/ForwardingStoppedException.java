package io.highwater.relay.forwarding;

/// Signals that the batch in flight was abandoned because the source is stopping. The next run rereads its rows.
public final class ForwardingStoppedException extends RuntimeException {
    public ForwardingStoppedException() {
        super("stopped while a batch was waiting for the broker");
    }
}
