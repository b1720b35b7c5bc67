package io.highwater.notification.channel;

import java.time.Duration;
import java.util.Optional;

/// Calls each channel's provider in isolation, so that a slow or failing one does not affect the others.
public interface ProviderGateway {
    /// Returns how many concurrent calls are allowed now: 0 while the circuit is open or the rate limit is reached.
    int capacity(Channel channel);

    /// Sends the message. If `inDoubt`, an earlier attempt may have sent it, so it is looked up first unless the
    /// channel is [Channel#resentInDoubt].
    Call send(Channel channel, OutboundMessage message, boolean inDoubt);

    /// Looks up an earlier attempt without sending. The result is [SendResult.Unknown] if the lookup is
    /// inconclusive, and [SendResult.Permanent] also if the provider has no record of the message.
    Call lookUp(Channel channel, OutboundMessage message);

    /// Delegates to [Provider#validationError] of the channel's provider.
    Optional<String> validationError(Channel channel, String address);

    /// Returns how long after an attempt a lookup may still miss a message that was sent.
    Duration settledAfter(Channel channel);

    /// Returns the timeout of a call to the channel's provider.
    Duration timeLimit(Channel channel);

    /// The result of a call through the gateway.
    sealed interface Call {
        /// The provider was called.
        record Answered(SendResult result) implements Call {}

        /// The bulkhead, rate limiter or circuit breaker rejected the call, which does not count as an attempt.
        record NotPermitted(String cause) implements Call {}
    }
}
