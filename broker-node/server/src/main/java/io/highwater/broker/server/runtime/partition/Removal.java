package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes files that no longer belong to a partition. Nothing waits for the deletion, so a disk failure only logs a
/// warning; the next start finds the remaining files.
public record Removal(TopicPartition partition, Runnable deletion) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Removal.class);

    @Override
    public void run() {
        try {
            deletion.run();
        } catch (DirectoryFaultException e) {
            LOG.atWarn()
                    .addKeyValue("partition", partition)
                    .addKeyValue("error", e.getMessage())
                    .log("files that are not needed any more could not be deleted");
        }
    }
}
