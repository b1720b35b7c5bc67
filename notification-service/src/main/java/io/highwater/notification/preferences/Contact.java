package io.highwater.notification.preferences;

/// A user's settings for one channel.
///
/// @param enabled whether the user wants messages on this channel
/// @param address the address in the channel's format; may be empty only if the channel is disabled
public record Contact(boolean enabled, String address) {
    /// Omits the address, which must not be logged.
    @Override
    public String toString() {
        return "Contact[enabled=" + enabled + "]";
    }
}
