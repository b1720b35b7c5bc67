package io.highwater.relay.source;

/// Signals that an engine cannot start because of a [WaitReason].
public final class SourceNotReadyException extends Exception {
    private final BlockedComponent link;

    /// @param what one sentence for the operator
    public SourceNotReadyException(BlockedComponent link, String what) {
        super(what);
        this.link = link;
    }

    public WaitReason waitReason() {
        return new WaitReason(link, String.valueOf(getMessage()));
    }
}
