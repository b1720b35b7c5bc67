package io.highwater.notification.preferences;

import io.highwater.notification.channel.Channel;
import java.time.Instant;
import java.util.Optional;

/// What one user wants.
///
/// @param version 0 for defaults, else how often the user has changed them; a higher one is newer
public record Preferences(String userId, long version, Choices choices) {
    static final long DEFAULTS = 0;

    /// The address on a channel; empty when the user has none or switched the channel off.
    public Optional<String> address(Channel channel) {
        return Optional.ofNullable(choices.contacts().get(channel))
                .filter(Contact::enabled)
                .map(Contact::address);
    }

    /// The address that the user has chosen on this channel, or else `former`. A default one replaces nothing: the
    /// dead letter worker need not have the worker's setting for them.
    public String addressInPlaceOf(String former, Channel channel) {
        return version == DEFAULTS ? former : address(channel).orElse(former);
    }

    /// @param event the event's name without its version
    public boolean wants(String event) {
        return !choices.optOut().contains(event);
    }

    /// Why the user does not want to hear of this event on this channel; empty when it is welcome.
    public Optional<String> optOutReason(String event, Channel channel) {
        if (!wants(event)) {
            return Optional.of("the user has opted out of " + event);
        }
        return address(channel).isEmpty() ? Optional.of("the user has switched off " + channel) : Optional.empty();
    }

    /// Until when to leave the user alone; empty when notifications are welcome now.
    public Optional<Instant> quietUntil(Instant now) {
        return Optional.ofNullable(choices.quietHours()).flatMap(hours -> hours.endAfter(now));
    }
}
