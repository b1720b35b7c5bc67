package io.highwater.notification.preferences;

import io.highwater.notification.channel.Channel;
import java.time.Instant;
import java.util.Optional;

/// The versioned notification preferences of one user.
///
/// @param version 0 for the defaults; incremented with each change
public record Preferences(String userId, long version, Choices choices) {
    static final long DEFAULTS = 0;

    /// Returns the address on a channel, or empty if the user has none or has disabled the channel.
    public Optional<String> address(Channel channel) {
        return Optional.ofNullable(choices.contacts().get(channel))
                .filter(Contact::enabled)
                .map(Contact::address);
    }

    /// Returns the user's address on this channel, or `former` if there is none. Default addresses never replace
    /// `former`, because the dead letter worker's `default-contacts` may differ from the worker's.
    public String addressInPlaceOf(String former, Channel channel) {
        return version == DEFAULTS ? former : address(channel).orElse(former);
    }

    /// @param event the event type without its version
    public boolean wants(String event) {
        return !choices.optOut().contains(event);
    }

    /// Returns why the user does not want this event on this channel, or empty if it may be sent.
    public Optional<String> optOutReason(String event, Channel channel) {
        if (!wants(event)) {
            return Optional.of("the user has opted out of " + event);
        }
        return address(channel).isEmpty() ? Optional.of("the user has switched off " + channel) : Optional.empty();
    }

    /// Returns the end of the current quiet hours, or empty outside of quiet hours.
    public Optional<Instant> quietUntil(Instant now) {
        return Optional.ofNullable(choices.quietHours()).flatMap(hours -> hours.endAfter(now));
    }
}
