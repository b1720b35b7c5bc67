package io.highwater.examples.cards;

import static io.highwater.examples.cards.Messages.COMMANDS;
import static io.highwater.examples.cards.Messages.REPLIES;

import io.highwater.examples.cards.Messages.ChargeCard;
import io.highwater.examples.cards.Messages.Charged;
import io.highwater.examples.cards.Messages.RefundCard;
import io.highwater.examples.cards.Messages.Refunded;
import io.highwater.examples.cards.Messages.Reply;
import io.highwater.outbox.participant.SagaSteps;
import io.highwater.outbox.participant.StepOutcome;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// Charges and refunds cards. Its handlers have no transaction, so they hold no connection while the provider works.
@Component
@KafkaListener(id = "cards", topics = COMMANDS)
@Transactional(propagation = Propagation.NOT_SUPPORTED)
class CardListener {
    private final SagaSteps steps;
    private final CardProvider provider;

    CardListener(SagaSteps steps, CardProvider provider) {
        this.steps = steps;
        this.provider = provider;
    }

    @KafkaHandler
    void on(ChargeCard command) {
        steps.call(REPLIES, command.sagaId(), "charge", Reply.class, key -> provider.charge(key, command.payment()));
    }

    @KafkaHandler
    void on(RefundCard command) {
        steps.compensateCall(REPLIES, command.sagaId(), "charge", Reply.class, (outcome, key) -> {
            // A lost request may still reach the provider. Repeating it with its key settles the charge for good.
            var charge = switch (outcome) {
                case StepOutcome.NeverTried<Reply> _ -> null;
                case StepOutcome.Done<Reply>(var reply) -> reply;
                case StepOutcome.Unknown<Reply>(var chargeKey) -> provider.charge(chargeKey, command.payment());
            };
            if (charge instanceof Charged(var chargeId)) {
                provider.refund(key, chargeId);
            }
            return new Refunded();
        });
    }
}
