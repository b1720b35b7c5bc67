package io.highwater.relay.source;

/// No engine can start until an [Obstacle] is gone.
public final class ObstacleException extends Exception {
    private final Link link;

    /// @param what one sentence for the person on call
    public ObstacleException(Link link, String what) {
        super(what);
        this.link = link;
    }

    public Obstacle obstacle() {
        return new Obstacle(link, String.valueOf(getMessage()));
    }
}
