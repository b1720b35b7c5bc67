package io.highwater.examples.cards;

import io.highwater.contracts.MessageType;
import java.util.UUID;

/// The commands for the payment step, and their replies.
final class Messages {
    static final String COMMANDS = "card_commands";
    static final String REPLIES = "card_replies";

    private Messages() {}

    /// @param card the provider's token for a card, not its number
    record Payment(String card, long cents) {}

    @MessageType("ChargeCard.v1")
    record ChargeCard(UUID sagaId, Payment payment) {}

    /// Has the payment too, for a charge whose outcome is unknown.
    @MessageType("RefundCard.v1")
    record RefundCard(UUID sagaId, Payment payment) {}

    sealed interface Reply {}

    @MessageType("CardCharged.v1")
    record Charged(String chargeId) implements Reply {}

    @MessageType("CardDeclined.v1")
    record Declined() implements Reply {}

    @MessageType("CardRefunded.v1")
    record Refunded() implements Reply {}
}
