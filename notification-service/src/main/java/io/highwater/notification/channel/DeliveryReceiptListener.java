package io.highwater.notification.channel;

import java.util.UUID;

/// Takes the delivery receipts of providers: what became of a message that they had accepted.
public interface DeliveryReceiptListener {
    /// For a report that does not say which attempt it is about.
    int LATEST_ATTEMPT = 0;

    /// Does nothing when the delivery is not known, or the report says nothing new.
    ///
    /// @param attempt the one that sent the message, as in [OutboundMessage], or [#LATEST_ATTEMPT]
    /// @param result  [SendResult.Sent] when it has arrived; never [SendResult.Unknown]
    void onReceipt(UUID deliveryId, int attempt, SendResult result);
}
