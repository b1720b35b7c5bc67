package io.highwater.notification.template;

import jakarta.persistence.Embeddable;

/// The subject and the body of a message.
///
/// @param subject  one line
/// @param language the one that the user had chosen
@Embeddable
public record MessageText(String subject, String body, String language) {}
