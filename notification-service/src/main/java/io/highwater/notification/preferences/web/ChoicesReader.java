package io.highwater.notification.preferences.web;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.ProviderGateway;
import io.highwater.notification.preferences.Choices;
import io.highwater.notification.preferences.Contact;
import io.highwater.notification.preferences.QuietHours;
import io.highwater.notification.preferences.web.PreferencesBody.ChannelBody;
import io.highwater.notification.preferences.web.PreferencesBody.QuietHoursBody;
import io.highwater.notification.template.Languages;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Violation;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/// Converts a request body to [Choices]. Validates the channels, events, languages and addresses, which depend on the
/// running service, and collects all violations.
///
/// Thread-safety: none; one instance per body.
final class ChoicesReader {
    private static final int SHOWN_CHARS = 64;
    private static final List<String> FIELDS = List.of("channels", "channelOrder", "optOut", "quietHours", "language");

    private static final String CHANNELS = "one of " + Arrays.toString(Channel.values());

    private final Set<String> events;
    private final Languages languages;
    private final ProviderGateway providers;
    private final List<Violation> violations = new ArrayList<>();

    /// @param events the names of the events that users are notified of
    /// @param providers validates that addresses are reachable
    ChoicesReader(Set<String> events, Languages languages, ProviderGateway providers) {
        this.events = events;
        this.languages = languages;
        this.providers = providers;
    }

    /// @param malformed the violations that Bean Validation has found
    /// @throws RefusedRequestException with all violations, in the order of the body's fields
    Choices read(PreferencesBody body, List<Violation> malformed) {
        violations.addAll(malformed);
        var contacts = contacts(body.channels());
        var order = channelOrder(entries(body.channelOrder()));
        var optOut = optOut(entries(body.optOut()));
        var quietHours = body.quietHours() == null ? null : quietHours(body.quietHours());
        var language = language(Objects.requireNonNullElse(body.language(), Choices.DEFAULT_LANGUAGE));
        if (!violations.isEmpty()) {
            violations.sort(Comparator.comparingInt(
                    violation -> FIELDS.indexOf(violation.field().split("[.\\[]")[0])));
            throw new RefusedRequestException(HttpStatus.UNPROCESSABLE_CONTENT, violations);
        }
        return new Choices(contacts, order, optOut, quietHours, language);
    }

    private Map<Channel, Contact> contacts(@Nullable Map<String, @Nullable ChannelBody> channels) {
        var contacts = new EnumMap<Channel, Contact>(Channel.class);
        if (channels == null || channels.size() > PreferencesBody.MAX_ENTRIES) {
            return contacts;
        }
        channels.forEach((name, body) -> {
            var field = "channels." + shown(name);
            var channel = Channel.named(name);
            if (channel.isEmpty()) {
                refuse(field, "is an unknown channel; it must be " + CHANNELS, name);
            } else if (body == null) {
                refuse(field, "must be an object", null);
            } else if (contacts.put(channel.get(), contact(channel.get(), body)) != null) {
                refuse(field, "is given twice", name);
            }
        });
        return contacts;
    }

    private Contact contact(Channel channel, ChannelBody body) {
        var address = channel.oneForm(Objects.requireNonNullElse(body.address(), ""));
        var field = "channels." + channel + ".address";
        if (channel.accepts(address)) {
            providers.validationError(channel, address).ifPresent(reason -> refuse(field, reason, address));
        } else if (body.enabled() || !address.isEmpty()) {
            refuse(field, "must be " + channel.addressForm(), address);
        }
        return new Contact(body.enabled(), address);
    }

    private List<Channel> channelOrder(List<@Nullable String> names) {
        var order = new LinkedHashSet<Channel>();

        for (var i = 0; i < names.size(); i++) {
            var name = Objects.requireNonNullElse(names.get(i), "");
            var channel = Channel.named(name);
            if (channel.isEmpty()) {
                refuse("channelOrder[%s]".formatted(i), "must be " + CHANNELS, names.get(i));
            } else if (!order.add(channel.get())) {
                refuse("channelOrder[%s]".formatted(i), "must not name a channel twice", name);
            }
        }
        return List.copyOf(order);
    }

    private Set<String> optOut(List<@Nullable String> names) {
        var optOut = new LinkedHashSet<String>();

        for (var i = 0; i < names.size(); i++) {
            var name = Objects.requireNonNullElse(names.get(i), "");
            if (events.contains(name)) {
                optOut.add(name);
            } else {
                refuse("optOut[%s]".formatted(i), "must be one of " + events, names.get(i));
            }
        }
        return optOut;
    }

    private @Nullable QuietHours quietHours(QuietHoursBody body) {
        var zone = zone(body.timeZone());
        if (zone == null
                || violations.stream().anyMatch(violation -> violation.field().startsWith("quietHours."))) {
            return null;
        }
        var from = LocalTime.parse(body.from());
        var until = LocalTime.parse(body.until());
        if (from.equals(until)) {
            refuse(
                    "quietHours.until",
                    "must be another time than from; disable the channels to get no messages at all",
                    body.until());
            return null;
        }
        return new QuietHours(from, until, zone);
    }

    private @Nullable ZoneId zone(@Nullable String name) {
        if (name != null && ZoneId.getAvailableZoneIds().contains(name)) {
            return ZoneId.of(name);
        }
        refuse("quietHours.timeZone", "must be the name of a time zone such as Europe/Berlin or UTC", name);
        return null;
    }

    private String language(String wanted) {
        return languages.bestFor(wanted).orElseGet(() -> {
            refuse("language", "must be one of " + languages.all(), wanted);
            return wanted;
        });
    }

    /// Returns the entries to validate: none if the list is absent, or already rejected as too long.
    private static List<@Nullable String> entries(@Nullable List<@Nullable String> list) {
        return list == null || list.size() > PreferencesBody.MAX_ENTRIES ? List.of() : list;
    }

    private void refuse(String field, String reason, @Nullable String value) {
        violations.add(new Violation(field, reason, value));
    }

    /// Truncates a client-supplied name for use in an error message.
    private static String shown(String name) {
        return name.length() <= SHOWN_CHARS ? name : name.substring(0, SHOWN_CHARS) + "…";
    }
}
