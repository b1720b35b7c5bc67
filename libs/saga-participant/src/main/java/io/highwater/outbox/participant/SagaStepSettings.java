package io.highwater.outbox.participant;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings under `highwater.outbox.saga-steps`.
///
/// @param keep how long a step that was carried out is remembered, with its reply; 0 is for ever. It must be longer
///             than any saga waits for an operator, or a repeated command would be carried out again
@ConfigurationProperties("highwater.outbox.saga-steps")
public record SagaStepSettings(@DefaultValue("365d") Duration keep) {
    public SagaStepSettings {
        Expiry.requireLongerThanInbox("highwater.outbox.saga-steps.keep", keep);
    }
}
