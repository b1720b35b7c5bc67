package io.highwater.relay.source;

/// No engine can start while there is a [WaitReason].
public final class SourceNotReadyException extends Exception {
    private final BlockedComponent link;

    /// @param what one sentence for the person on call
    public SourceNotReadyException(BlockedComponent link, String what) {
        super(what);
        this.link = link;
    }

    public WaitReason waitReason() {
        return new WaitReason(link, String.valueOf(getMessage()));
    }
}
