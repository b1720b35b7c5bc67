package io.highwater.relay.forwarding;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/// Records a forwarder's listener callbacks.
final class Heard implements ForwardingListener {
    private final List<String> events = new ArrayList<>();
    private boolean waiting;

    List<String> events() {
        return events;
    }

    @Override
    public void sent(Instant created) {
        events.add("sent");
    }

    @Override
    public void quarantined(QuarantineCause.Reason reason) {
        events.add("quarantined " + reason);
    }

    @Override
    public void pending(Instant oldest) {
        events.add("pending");
    }

    @Override
    public void settled() {
        events.add("settled");
    }

    @Override
    public void waits(String reason) {
        if (!waiting) {
            events.add("waits");
        }
        waiting = true;
    }

    @Override
    public void holds(SortedMap<String, String> problems) {
        events.add("holds " + problems.keySet());
    }

    @Override
    public void resumes() {
        if (waiting) {
            events.add("goes on");
        }
        waiting = false;
    }
}
