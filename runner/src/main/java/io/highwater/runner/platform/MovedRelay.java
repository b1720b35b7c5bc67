package io.highwater.runner.platform;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ProcessLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Keeps standby relays from starting after a move, until the first relay has stored its positions in the new cluster.
/// A standby has no position file, and would send all retained rows again.
public record MovedRelay(RunDirectory directory) {
    /// Notes that the positions are only in the first relay's files.
    public void noteMove() {
        try {
            Files.writeString(marker(), "");
        } catch (IOException e) {
            throw new PlatformException("cannot write " + marker() + ": " + e, e);
        }
    }

    void refuseStandbys(ProcessLayout layout) {
        if (Files.exists(marker()) && layout.instancesOf(Ports.RELAY).size() > 1) {
            throw new PlatformException(
                    "after the move, one relay must resume first, or a standby would send all retained rows again;"
                            + " start one, resume its paused sources, and then add the others with './highwater scale'");
        }
    }

    /// Notes that all processes of the layout are healthy. A paused source has not stored its position yet.
    void noteHealthy(ProcessLayout layout) {
        try (var paused = Files.newDirectoryStream(directory.folder("relay"), "*.paused")) {
            if (!layout.absent().contains(Ports.RELAY) && !paused.iterator().hasNext()) {
                Files.deleteIfExists(marker());
            }
        } catch (IOException e) {
            throw new PlatformException("cannot remove " + marker() + ": " + e, e);
        }
    }

    private Path marker() {
        return directory.root().resolve("run").resolve("relay-moved");
    }
}
