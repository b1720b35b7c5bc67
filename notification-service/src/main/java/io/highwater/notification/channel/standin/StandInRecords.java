package io.highwater.notification.channel.standin;

import io.highwater.notification.channel.ProviderRecords;
import java.util.Set;
import org.springframework.stereotype.Component;

/// The two tables of the stand-in, as deliveries see them.
@Component
class StandInRecords implements ProviderRecords {
    private final SentMessages sent;
    private final Faults faults;

    StandInRecords(SentMessages sent, Faults faults) {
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
