package io.highwater.notification.channel;

/// A provider's answer to "did that message go out?".
public sealed interface LookupResult {
    /// It did; `reference` is the provider's own name for it.
    record Found(String reference) implements LookupResult {}

    /// The provider took it, and could not deliver it.
    ///
    /// @param result what that means; neither [SendResult.Sent] nor [SendResult.Unknown]
    record Failed(SendResult result) implements LookupResult {}

    /// The provider has not got it.
    record NotFound() implements LookupResult {}

    /// The provider cannot say now.
    record CannotTell(String cause) implements LookupResult {}
}
