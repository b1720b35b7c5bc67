package io.highwater.notification.preferences.web;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.preferences.Choices;
import io.highwater.notification.preferences.Contact;
import io.highwater.notification.preferences.Preferences;
import io.highwater.notification.preferences.QuietHours;
import io.highwater.outbox.web.Unquoted;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The JSON representation of preferences. Only `channels` is required, and an omitted channel is disabled.
///
/// ```json
/// {"channels": {"SMS": {"enabled": true, "address": "+15550000100"}, "EMAIL": {"enabled": false}},
///  "channelOrder": ["SMS", "EMAIL"],
///  "optOut": ["OrderPlaced"],
///  "quietHours": {"from": "22:00", "until": "07:00", "timeZone": "Europe/Berlin"},
///  "language": "de"}
/// ```
///
/// The constraints validate the structure, and [ChoicesReader] the names and addresses.
record PreferencesBody(
        @NotNull(message = "must be given, and may be empty")
        @Size(max = MAX_ENTRIES, message = TOO_LONG, payload = Unquoted.class)
        Map<String, @Nullable ChannelBody> channels,

        @Size(max = MAX_ENTRIES, message = TOO_LONG, payload = Unquoted.class) @Nullable
        List<@Nullable String> channelOrder,

        @Size(max = MAX_ENTRIES, message = TOO_LONG, payload = Unquoted.class) @Nullable
        List<@Nullable String> optOut,

        @Valid @Nullable QuietHoursBody quietHours,
        @Nullable String language) {
    /// A limit above the number of channels or events. A longer list gets one violation instead of one per entry.
    static final int MAX_ENTRIES = 100;

    private static final String TOO_LONG = "must have at most {max} entries";
    private static final String TIME = "^([01][0-9]|2[0-3]):[0-5][0-9]$";
    private static final String NO_TIME = "must be a time of the day such as 22:30";

    record ChannelBody(boolean enabled, @Nullable String address) {
        /// Omits the address, because Spring logs request bodies at DEBUG level.
        @Override
        public String toString() {
            return "ChannelBody[enabled=" + enabled + "]";
        }
    }

    /// @param from the start as `HH:mm`; `until` has the same format
    /// @param timeZone an IANA time zone name
    record QuietHoursBody(
            @NotNull(message = NO_TIME) @Pattern(regexp = TIME, message = NO_TIME)
            String from,

            @NotNull(message = NO_TIME) @Pattern(regexp = TIME, message = NO_TIME)
            String until,

            @Nullable String timeZone) {
        static QuietHoursBody of(QuietHours hours) {
            return new QuietHoursBody(
                    text(hours.from()), text(hours.until()), hours.zone().getId());
        }

        private static String text(LocalTime time) {
            return time.toString();
        }
    }

    static PreferencesBody of(Preferences preferences) {
        var choices = preferences.choices();
        var hours = choices.quietHours();
        return new PreferencesBody(
                channels(choices),
                choices.channelOrder().stream()
                        .<@Nullable String>map(Channel::name)
                        .toList(),
                List.<@Nullable String>copyOf(choices.optOut()),
                hours == null ? null : QuietHoursBody.of(hours),
                choices.language());
    }

    private static Map<String, @Nullable ChannelBody> channels(Choices choices) {
        var channels = new LinkedHashMap<String, @Nullable ChannelBody>();
        choices.contacts().forEach((channel, contact) -> channels.put(channel.name(), channel(contact)));
        return channels;
    }

    private static ChannelBody channel(Contact contact) {
        return new ChannelBody(contact.enabled(), contact.address().isEmpty() ? null : contact.address());
    }
}
