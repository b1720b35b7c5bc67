package io.highwater.notification.channel;

/// A provider's answer to "did that message go out?".
public sealed interface LookUp {
    /// It did; `reference` is the provider's own name for it.
    record Found(String reference) implements LookUp {}

    /// The provider took it, and could not deliver it.
    ///
    /// @param result what that means; neither [SendResult.Sent] nor [SendResult.Unknown]
    record Failed(SendResult result) implements LookUp {}

    /// The provider has not got it.
    record NotFound() implements LookUp {}

    /// The provider cannot say now.
    record CannotTell(String cause) implements LookUp {}
}
