package io.highwater.broker.server.runtime.storage;

import io.highwater.broker.protocol.TopicPartition;
import java.util.Collection;

/// Thrown for a partition that is in a failed log directory, or is assumed to be because no other directory has it.
final class DirectoryOfflineException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DirectoryOfflineException(TopicPartition partition, Collection<?> failed) {
        super("%s is in a log directory that failed; failed are %s".formatted(partition, failed));
    }
}
