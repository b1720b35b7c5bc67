package io.highwater.examples.reminders;

import io.highwater.contracts.MessageType;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.Schedule;
import io.highwater.outbox.scheduling.RecurringMessage;
import java.time.ZoneId;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Asks for the day's agenda each morning, once across all instances.
@Configuration(proxyBeanMethods = false)
class Agenda {
    @Bean
    RecurringMessage morningAgenda() {
        return new RecurringMessage(
                OutboxMessage.of("agendas", "front-desk", new AgendaDue("front-desk")),
                Schedule.cron("0 0 7 * * *", ZoneId.of("Europe/Berlin")).withName("agenda"));
    }

    @MessageType("AgendaDue.v1")
    record AgendaDue(String desk) {}
}
