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

/// The notification settings that a user can change.
///
/// @param channelOrder the fallback order, in which one channel is used at a time; if empty, all are used at once
/// @param optOut the names of the events that the user has opted out of, such as `OrderPlaced`
/// @param language the language of the messages, such as `en`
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

    /// Creates choices with these contacts and defaults for everything else.
    public static Choices of(Map<Channel, Contact> contacts) {
        return new Choices(contacts, List.of(), Set.of(), null, DEFAULT_LANGUAGE);
    }

    /// Returns the channels for a notification: all enabled ones, or only the first if there is a channel order.
    ///
    /// @param failed the channels to skip, because they could not deliver this notification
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
