package io.highwater.relay.quarantine;

import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// A record of the decisions topic, which closes quarantined rows. Stored as JSON.
sealed interface Resolution permits Decision, Receipt {
    /// Parses a record, or logs that it is invalid.
    static Optional<Resolution> of(ConsumerRecord<byte[], byte[]> record) {
        var type = record.headers().lastHeader(Receipt.HEADER) == null ? Decision.class : Receipt.class;
        try {
            return Optional.ofNullable(record.value())
                    .map(json -> JsonMapper.shared().readValue(json, type));
        } catch (JacksonException _) {
            LoggerFactory.getLogger(Resolution.class)
                    .atWarn()
                    .addKeyValue("topic", record.topic())
                    .addKeyValue("offset", record.offset())
                    .log(
                            "the record at offset {} of {} is not a valid decision, and is skipped",
                            record.offset(),
                            record.topic());
            return Optional.empty();
        }
    }
}
