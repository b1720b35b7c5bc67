package io.highwater.broker.server.runtime.quorum;

import java.nio.file.Path;

/// Thrown when the cluster metadata on this node's disk is corrupt.
public final class DamagedMetadataException extends RuntimeException {
    DamagedMetadataException(Path file, String reason) {
        super(("%s is damaged: %s; if other nodes of the cluster are alive, delete the folder %s and start again: "
                        + "the node fetches everything from them")
                .formatted(file, reason, file.getParent()));
    }

    /// Creates the exception for a node that knows of no other voter.
    ///
    /// @param proof the file that reveals the loss; without it, the next start accepts the log as it is
    DamagedMetadataException(Path directory, String damage, Path proof) {
        super(("%s is damaged: %s; put a copy of the folder back if there is one; if other nodes of the cluster are"
                        + " alive, delete the folder, and the node fetches everything from them; to go on without those"
                        + " records, delete %s")
                .formatted(directory, damage, proof));
    }
}
