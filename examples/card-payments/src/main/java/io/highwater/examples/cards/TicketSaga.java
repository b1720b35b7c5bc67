package io.highwater.examples.cards;

import static io.highwater.examples.cards.Messages.COMMANDS;
import static io.highwater.examples.cards.Messages.REPLIES;

import io.highwater.examples.cards.Messages.ChargeCard;
import io.highwater.examples.cards.Messages.Charged;
import io.highwater.examples.cards.Messages.Declined;
import io.highwater.examples.cards.Messages.Payment;
import io.highwater.examples.cards.Messages.RefundCard;
import io.highwater.examples.cards.Messages.Refunded;
import io.highwater.saga.engine.Exchange;
import io.highwater.saga.engine.Failure;
import io.highwater.saga.engine.SagaDefinition;
import io.highwater.saga.engine.Step;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Charges a card, and then takes the seat. If the seat is sold already, the card is refunded.
@Configuration(proxyBeanMethods = false)
class TicketSaga {
    static final String TYPE = "ticket";

    record Purchase(String seat, Payment payment) {}

    @SuppressWarnings("serial")
    private static final class SeatTakenException extends RuntimeException {}

    @Bean
    SagaDefinition<Purchase> ticketVersion1(JdbcClient jdbc) {
        Exchange<Purchase> charge = Exchange.ask(
                COMMANDS, ask -> new ChargeCard(ask.sagaId(), ask.data().payment()), Charged.class);
        Exchange<Purchase> refund = Exchange.ask(
                COMMANDS, ask -> new RefundCard(ask.sagaId(), ask.data().payment()), Refunded.class);
        return SagaDefinition.of(TYPE, 1, Purchase.class)
                .step(Step.compensatable(
                        "charge", charge.orRefusal(Declined.class, _ -> new Failure("DECLINED", "")), refund))
                .step(Step.<Purchase>local("take-seat", ask -> takeSeat(jdbc, ask.data()))
                        .orRefusal(SeatTakenException.class, _ -> new Failure("SEAT_TAKEN", "")))
                .repliesOn(REPLIES)
                .build();
    }

    private static Purchase takeSeat(JdbcClient jdbc, Purchase purchase) {
        if (jdbc.sql("INSERT INTO ticket VALUES (?) ON CONFLICT DO NOTHING")
                        .param(purchase.seat())
                        .update()
                == 0) {
            throw new SeatTakenException();
        }
        return purchase;
    }
}
