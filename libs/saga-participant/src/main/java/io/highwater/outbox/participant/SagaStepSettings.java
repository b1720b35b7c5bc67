package io.highwater.outbox.participant;

import io.highwater.outbox.housekeeping.Expiry;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/// Settings under `highwater.outbox.saga-steps`.
///
/// @param keep how long an executed step and its reply are stored; 0 is forever. It must be longer than any saga waits
///     for an operator, or a resent command would be executed again
/// @param callLease how long a step's call counts as running after its instance has fallen silent; at least a second
@ConfigurationProperties("highwater.outbox.saga-steps")
record SagaStepSettings(
        @DefaultValue("365d") Duration keep,
        @DefaultValue("15s") Duration callLease) {
    public SagaStepSettings {
        Expiry.requireLongerThanInbox("highwater.outbox.saga-steps.keep", keep);
        Assert.isTrue(callLease.toSeconds() >= 1, "highwater.outbox.saga-steps.call-lease must be at least 1s");
    }
}
