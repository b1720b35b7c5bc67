package io.highwater.listeners.internal.handle;

import io.highwater.outbox.Envelope;
import io.highwater.outbox.internal.message.RecordFields;
import java.util.HashMap;
import java.util.List;
import org.slf4j.MDC;

/// Puts the correlation id and selected fields of the current message into the MDC.
///
/// @param fields the names of the payload fields to log, if the payload has them
/// @param correlation the MDC key of the correlation id; a field with that name takes precedence
public record MessageMdc(List<String> fields, String correlation) {
    public void during(Envelope envelope, Object payload, Runnable work) {
        var keys = new HashMap<String, String>();
        for (var field : RecordFields.of(payload)) {
            if (fields.contains(field.getName())) {
                keys.put(field.getName(), String.valueOf(RecordFields.valueOf(payload, field)));
            }
        }
        keys.putIfAbsent(correlation, envelope.correlationId());
        keys.forEach(MDC::put);
        try {
            work.run();
        } finally {
            keys.keySet().forEach(MDC::remove);
        }
    }
}
