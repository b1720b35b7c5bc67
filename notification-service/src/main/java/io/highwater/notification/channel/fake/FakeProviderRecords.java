package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.ProviderRecords;
import java.util.Set;
import org.springframework.stereotype.Component;

/// Lets the transactions of deliveries store the fake provider's messages and erase its faults.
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
