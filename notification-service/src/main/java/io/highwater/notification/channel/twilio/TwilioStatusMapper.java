package io.highwater.notification.channel.twilio;

import com.twilio.rest.api.v2010.account.Message;
import com.twilio.rest.api.v2010.account.Message.Status;
import io.highwater.notification.channel.SendResult;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Maps the status of a message to a result: in the answer to a request, in Twilio's list and in a delivery receipt.
///
/// Source: www.twilio.com/docs/messaging/guides/outbound-message-status-in-status-callbacks
final class TwilioStatusMapper {
    private TwilioStatusMapper() {}

    /// A message that Twilio has counts as sent until it fails.
    static SendResult resultOf(Message message) {
        var sid = String.valueOf(message.getSid());
        return endOf(message.getStatus(), sid, Objects.toString(message.getErrorCode(), ""))
                .orElseGet(() -> new SendResult.Sent(sid));
    }

    /// How a message has ended; empty while it has not.
    ///
    /// @param status    null when the SDK does not know it
    /// @param errorCode may be empty
    static Optional<SendResult> endOf(@Nullable Status status, String sid, String errorCode) {
        return switch (status) {
            case DELIVERED, PARTIALLY_DELIVERED, READ -> Optional.of(new SendResult.Sent(sid));
            case FAILED, UNDELIVERED -> Optional.of(TwilioErrorClassifier.ofReceipt(errorCode));
            // Only our own account can cancel a message, so an operator decides whether it is sent again.
            case CANCELED -> Optional.of(new SendResult.Misconfigured("canceled at Twilio"));
            case ACCEPTED, SCHEDULED, QUEUED, SENDING, SENT, RECEIVING, RECEIVED -> Optional.empty();
            case null -> Optional.empty();
        };
    }

    /// The list also has the messages to the account's own numbers.
    static boolean isInbound(Message message) {
        return message.getStatus() == Status.RECEIVING || message.getStatus() == Status.RECEIVED;
    }
}
