package io.highwater.relay.forwarding;

import io.highwater.router.internal.ChangeEventReader;
import io.highwater.router.internal.MalformedRowException;
import io.highwater.router.internal.OutboxRow;
import io.highwater.router.internal.RawRow;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.connect.source.SourceRecord;

/// Decides whether a change event of an outbox table is sent, skipped or quarantined. Never throws, whatever the row
/// contains.
public final class OutboxEventRouter {
    private final ChangeEventReader events = new ChangeEventReader();
    private final Predicate<OutboxRow> isSent;

    /// @param isSent tests whether a row from a snapshot is already in its topic
    public OutboxEventRouter(Predicate<OutboxRow> isSent) {
        this.isSent = isSent;
    }

    public RoutingResult route(SourceRecord event) {
        var mapping = events.insertedRow(event).map(OutboxEventRouter::route).orElseGet(RoutingResult.Skip::new);
        return mapping instanceof RoutingResult.Forward(var row, var _)
                        && ChangeEventReader.isFromSnapshot(event)
                        && isSent.test(row)
                ? new RoutingResult.Skip()
                : mapping;
    }

    /// Decides whether a row can be sent. Never returns [RoutingResult.Skip].
    ///
    /// @param columns the row's text columns by name
    public static RoutingResult route(Map<String, String> columns) {
        return route(RawRow.of(columns));
    }

    private static RoutingResult route(RawRow raw) {
        try {
            var row = OutboxRow.of(raw.columns());
            row.requireValidEvent();
            return new RoutingResult.Forward(row, row.toRecord(raw.ownHeaders()));
        } catch (MalformedRowException malformed) {
            var reason = malformed.isAboutTopic()
                    ? QuarantineCause.Reason.INVALID_TOPIC
                    : QuarantineCause.Reason.MALFORMED_ROW;
            return new RoutingResult.Refuse(
                    new QuarantineCause(reason, String.valueOf(malformed.getMessage()), raw.columns()));
        }
    }
}
