package io.highwater.notification.template;

import jakarta.persistence.Embeddable;

/// What the customer reads.
///
/// @param subject  one line
/// @param language the one that the user had chosen
@Embeddable
public record MessageText(String subject, String body, String language) {}
