package io.highwater.notification.channel;

/// Port: what providers inside this process have noted about their calls, and not stored yet.
public interface ProviderRecords {
    /// Stores it with the current transaction, which is the one that stores the outcomes of these calls. For one thread
    /// at a time.
    void store();
}
