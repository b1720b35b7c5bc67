package io.highwater.broker.log.recovery;

/// Receives the events of a log's recovery, on the recovering thread.
@FunctionalInterface
public interface RecoveryListener {
    RecoveryListener NONE = _ -> {};

    /// Called for each event, in order of occurrence.
    void on(RecoveryEvent event);
}
