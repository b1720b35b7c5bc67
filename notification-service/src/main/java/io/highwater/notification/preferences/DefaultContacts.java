package io.highwater.notification.preferences;

import io.highwater.notification.channel.Channel;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Templates for the e-mail and push addresses of users without preferences, under
/// `highwater.notification.default-contacts`. `{userId}` is replaced with the user id.
///
/// @param email the e-mail address; the default uses a reserved domain that can never exist (RFC 2606)
/// @param push the registration token
@ConfigurationProperties("highwater.notification.default-contacts")
public record DefaultContacts(
        @DefaultValue("{userId}@customers.invalid") String email,
        @DefaultValue("device-of-{userId}") String push) {
    Map<Channel, Contact> of(String userId) {
        // A user id may contain characters that are not allowed before the @ of an address.
        String mailbox = email.contains("@")
                ? userId.replace("%", "%25").replace("@", "%40").replace(":", "%3A")
                : userId;
        return Map.of(
                Channel.EMAIL, new Contact(true, email.replace("{userId}", mailbox)),
                Channel.PUSH, new Contact(true, push.replace("{userId}", userId)));
    }
}
