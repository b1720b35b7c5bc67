package io.highwater.notification.preferences;

import io.highwater.notification.channel.Channel;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a user can choose.
///
/// @param channelOrder one channel at a time, the next only when the one before cannot deliver; empty: all at once
/// @param optOut       names of events the user does not want to hear of: `OrderPlaced`
/// @param language     of the texts: `en`
public record Choices(
        Map<Channel, Contact> contacts,
        List<Channel> channelOrder,
        Set<String> optOut,
        @Nullable QuietHours quietHours,
        String language) {
    public static final String DEFAULT_LANGUAGE = "en";

    public Choices {
        var copy = new EnumMap<Channel, Contact>(Channel.class);
        copy.putAll(contacts);
        contacts = Collections.unmodifiableMap(copy);
        channelOrder = List.copyOf(channelOrder);
        optOut = Collections.unmodifiableSet(new TreeSet<>(optOut));
    }

    /// Only channels; everything else as for a user without preferences.
    public static Choices of(Map<Channel, Contact> contacts) {
        return new Choices(contacts, List.of(), Set.of(), null, DEFAULT_LANGUAGE);
    }

    /// The channels that a notification takes: every one that is on, or the first of the user's order.
    ///
    /// @param failed those that could not deliver this notification
    public List<Channel> channelsExcept(Set<Channel> failed) {
        var usable = inOrder().filter(channel -> !failed.contains(channel));
        return (channelOrder.isEmpty() ? usable : usable.limit(1)).toList();
    }

    private Stream<Channel> inOrder() {
        return Stream.concat(channelOrder.stream(), Stream.of(Channel.values()))
                .distinct()
                .filter(enabled()::contains);
    }

    private List<Channel> enabled() {
        return contacts.entrySet().stream()
                .filter(contact -> contact.getValue().enabled())
                .map(Map.Entry::getKey)
                .toList();
    }
}
