package io.highwater.notification.channel.twilio;

import com.twilio.rest.api.v2010.account.Message;
import com.twilio.rest.api.v2010.account.Message.Status;
import io.highwater.notification.channel.SendResult;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Maps a Twilio message status to a result, for send responses, the message list and delivery receipts.
///
/// Source: www.twilio.com/docs/messaging/guides/outbound-message-status-in-status-callbacks
final class TwilioStatusMapper {
    private TwilioStatusMapper() {}

    /// Returns the message's final result, or `Sent` while it has none.
    static SendResult resultOf(Message message) {
        var sid = String.valueOf(message.getSid());
        return endOf(message.getStatus(), sid, Objects.toString(message.getErrorCode(), ""))
                .orElseGet(() -> new SendResult.Sent(sid));
    }

    /// Returns the result for a final status, or empty for an intermediate one.
    ///
    /// @param status null for a status that is unknown to the SDK
    /// @param errorCode may be empty
    static Optional<SendResult> endOf(@Nullable Status status, String sid, String errorCode) {
        return switch (status) {
            case DELIVERED, PARTIALLY_DELIVERED, READ -> Optional.of(new SendResult.Sent(sid));
            case FAILED, UNDELIVERED -> Optional.of(TwilioErrorClassifier.ofReceipt(errorCode));
            // Only our own account can cancel a message, so an operator decides whether to resend it.
            case CANCELED -> Optional.of(new SendResult.Misconfigured("canceled at Twilio"));
            case ACCEPTED, SCHEDULED, QUEUED, SENDING, SENT, RECEIVING, RECEIVED -> Optional.empty();
            case null -> Optional.empty();
        };
    }

    /// Whether the message was received. The list also contains messages to the account's own numbers.
    static boolean isInbound(Message message) {
        return message.getStatus() == Status.RECEIVING || message.getStatus() == Status.RECEIVED;
    }
}
