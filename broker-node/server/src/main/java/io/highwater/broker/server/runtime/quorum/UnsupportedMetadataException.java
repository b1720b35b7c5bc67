package io.highwater.broker.server.runtime.quorum;

/// Thrown when the cluster metadata requires feature levels that this release does not support.
public final class UnsupportedMetadataException extends RuntimeException {
    /// @param obstacle a message with the feature and a remedy
    UnsupportedMetadataException(String obstacle) {
        super(obstacle);
    }
}
