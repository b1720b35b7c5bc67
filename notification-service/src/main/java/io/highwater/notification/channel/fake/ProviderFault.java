package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.Channel;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// A failure or delay that is injected into the fake provider. A call fails if any of the three triggers applies; a
/// fault without triggers only delays.
///
/// @param address the affected address, or `*` for all
/// @param failure the kind of failure
/// @param failFirstAttempts how many initial attempts of each delivery fail
/// @param failNext how many of the next matching calls fail, across deliveries
/// @param failRate the fraction of calls that fail, 0 to 1
/// @param delay the delay added to every matching call
public record ProviderFault(
        Channel channel,
        @DefaultValue(ANY) String address,
        @DefaultValue("UNAVAILABLE") FailureMode failure,
        @DefaultValue("0") int failFirstAttempts,
        @DefaultValue("0") int failNext,
        @DefaultValue("0") double failRate,
        @DefaultValue("0s") Duration delay) {
    /// The wildcard that matches every address.
    public static final String ANY = "*";

    /// The width of the column `stand_in_fault.address`.
    private static final int MAX_ADDRESS_CHARS = 4096;

    public ProviderFault {
        if (address.length() > MAX_ADDRESS_CHARS) {
            throw new IllegalArgumentException("the recipient must not have more than 4096 characters");
        }
        if (failFirstAttempts < 0 || failNext < 0 || delay.isNegative()) {
            throw new IllegalArgumentException("failFirstAttempts, failNext and delay must not be negative");
        }
        if (!(failRate >= 0 && failRate <= 1)) {
            throw new IllegalArgumentException("failRate must be from 0 to 1 but is " + failRate);
        }
    }

    boolean concerns(Channel channel, String address) {
        return this.channel == channel && (this.address.equals(ANY) || this.address.equals(address));
    }

    /// Whether this attempt fails. Ignores [#failNext], which [FaultRegistry] counts down.
    boolean strikes(int attempt, RandomGenerator random) {
        return attempt <= failFirstAttempts || (failRate > 0 && random.nextDouble() < failRate);
    }
}
