package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.ProviderRecords;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Stores the fake provider's messages and erases its faults, in the caller's transaction.
@Component
class FakeProviderRecords implements ProviderRecords {
    private final SentMessageStore sent;
    private final FaultRegistry faults;

    FakeProviderRecords(SentMessageStore sent, FaultRegistry faults) {
        this.sent = sent;
        this.faults = faults;
    }

    @Override
    public void store() {
        sent.store();
    }

    @Override
    public void forget(String userId, Set<String> addresses) {
        faults.liftFor(userId, addresses);
    }
}
