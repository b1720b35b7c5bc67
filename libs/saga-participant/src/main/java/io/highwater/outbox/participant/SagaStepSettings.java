package io.highwater.outbox.participant;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.outbox.saga-steps`.
///
/// @param keep how long an executed step and its reply are stored; 0 is forever. It must be longer than any saga waits
///     for an operator, or a resent command would be executed again
@ConfigurationProperties("highwater.outbox.saga-steps")
record SagaStepSettings(@DefaultValue("365d") Duration keep) {
    public SagaStepSettings {
        Expiry.requireLongerThanInbox("highwater.outbox.saga-steps.keep", keep);
    }
}
