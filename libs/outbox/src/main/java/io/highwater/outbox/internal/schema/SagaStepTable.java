package io.highwater.outbox.internal.schema;

import java.util.List;

/// The table of a saga participant. Its scripts ship with that library.
public final class SagaStepTable {
    public static final Schema SCHEMA = new Schema(
            "saga steps",
            "saga_step",
            List.of(
                    "io/highwater/outbox/schema/1-saga-steps.sql",
                    "io/highwater/outbox/schema/2-saga-step-commands.sql",
                    "io/highwater/outbox/schema/3-saga-step-attempts.sql",
                    "io/highwater/outbox/schema/4-saga-step-keys.sql"),
            List.of(
                    new Schema.Mark(1, "saga_step", "saga_id", "step", "reply_id", "reply_type", "reply", "done_at"),
                    new Schema.Mark(2, "saga_step", "command_id", "reply_topic"),
                    new Schema.Mark(3, "saga_step", "running_until", "attempt_id"),
                    new Schema.Mark(4, "saga_step", "business_key")));

    private SagaStepTable() {}
}
