package io.highwater.notification.template;

import jakarta.persistence.Embeddable;

/// The subject and the body of a message.
///
/// @param subject a single line
/// @param language the user's language at the time of rendering
@Embeddable
public record MessageText(String subject, String body, String language) {}
