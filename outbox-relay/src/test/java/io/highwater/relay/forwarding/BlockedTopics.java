package io.highwater.relay.forwarding;

import io.highwater.router.internal.OutboxRow;
import java.util.HashMap;
import java.util.Map;

/// Holds rows, and never releases them.
final class BlockedTopics implements HeldRows {
    private final Map<String, QuarantineCause.Reason> reasons = new HashMap<>();
    private final QuarantineRecords records = new QuarantineRecords("outbox_quarantine", "orders");
    private long lastNumber;

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public boolean isBlocked(String topic) {
        return reasons.containsKey(topic);
    }

    @Override
    public void block(String topic, QuarantineCause.Reason reason) {
        reasons.put(topic, reason);
    }

    @Override
    public Hold hold(OutboxRow row) {
        var cause = new QuarantineCause(reasons.get(row.topic()), "", row.columns());
        lastNumber++;
        return new Hold(cause, records.held(cause, lastNumber));
    }

    @Override
    public void release(Sender sender) {}
}
