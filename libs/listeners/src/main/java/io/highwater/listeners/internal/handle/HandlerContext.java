package io.highwater.listeners.internal.handle;

import io.highwater.listeners.internal.transaction.HandlerTransactionResolver;
import io.highwater.listeners.internal.transaction.ListenerTransactions;
import io.highwater.outbox.Inbox;
import io.highwater.outbox.OutageLog;
import io.micrometer.observation.ObservationRegistry;

/// The collaborators and settings that the handlers of all listeners of an application share.
///
/// @param outages the log of the database's outages
/// @param waitsForOtherServers whether an exception that is typical of another server's outage counts as one
public record HandlerContext(
        Inbox inbox,
        ListenerTransactions transactions,
        HandlerTransactionResolver resolver,
        OutageProbe probe,
        OutageLog outages,
        boolean waitsForOtherServers,
        ObservationRegistry observations,
        MessageMdc logKeys,
        SkippedRecordMetrics skipped,
        SagaCommands commands,
        TenantScope tenants) {}
