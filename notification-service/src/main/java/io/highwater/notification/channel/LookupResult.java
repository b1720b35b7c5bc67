package io.highwater.notification.channel;

/// The result of querying a provider whether an earlier attempt sent a message.
public sealed interface LookupResult {
    /// The message was sent; `reference` is the provider's id for it.
    record Found(String reference) implements LookupResult {}

    /// The provider accepted the message but could not deliver it.
    ///
    /// @param result the classified failure; neither [SendResult.Sent] nor [SendResult.Unknown]
    record Failed(SendResult result) implements LookupResult {}

    /// The provider has no record of the message.
    record NotFound() implements LookupResult {}

    /// The lookup failed, or the provider does not support lookups.
    record CannotTell(String cause) implements LookupResult {}
}
