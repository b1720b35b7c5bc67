package io.highwater.notification.channel;

import java.util.UUID;

/// Receives delivery receipts, in which a provider reports the outcome of a message that it had accepted.
public interface DeliveryReceiptListener {
    /// The attempt number for a receipt that does not identify its attempt.
    int LATEST_ATTEMPT = 0;

    /// Applies a receipt. Does nothing if the delivery is unknown or the receipt adds no information.
    ///
    /// @param attempt the number of the attempt, as in [OutboundMessage], or [#LATEST_ATTEMPT]
    /// @param result [SendResult.Sent] if the message has arrived; never [SendResult.Unknown]
    void onReceipt(UUID deliveryId, int attempt, SendResult result);
}
