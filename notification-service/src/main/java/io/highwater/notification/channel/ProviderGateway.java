package io.highwater.notification.channel;

import java.time.Duration;
import java.util.Optional;

/// Calls the provider of a channel, so that a slow or broken one does not affect the others.
public interface ProviderGateway {
    /// How many calls may be under way right now: 0 while the circuit is open or the rate is used up.
    int capacity(Channel channel);

    /// Hands the message over; when `inDoubt`, an earlier attempt may have gone out, and is asked for first wherever
    /// the channel is not simply sent again.
    Call send(Channel channel, OutboundMessage message, boolean inDoubt);

    /// Only asks what became of an earlier attempt: [SendResult.Unknown] if the provider cannot tell, and
    /// [SendResult.Permanent] also if it has not got the message.
    Call lookUp(Channel channel, OutboundMessage message);

    /// As [Provider#validationError].
    Optional<String> validationError(Channel channel, String address);

    /// How long after an attempt that was cut off the provider can tell whether the message went out.
    Duration settledAfter(Channel channel);

    /// The time limit of a guarded call.
    Duration timeLimit(Channel channel);

    /// What came of a guarded call.
    sealed interface Call {
        /// The provider was called.
        record Answered(SendResult result) implements Call {}

        /// The provider was not called, for our own reason: the attempt does not count.
        record NotPermitted(String cause) implements Call {}
    }
}
