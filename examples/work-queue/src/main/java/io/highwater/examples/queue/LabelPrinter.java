package io.highwater.examples.queue;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/// Simulates slow work that can fail. The label's text determines the outcome.
@Component
class LabelPrinter {
    private static final Logger LOG = LoggerFactory.getLogger(LabelPrinter.class);

    @KafkaListener(
            topics = QueueSetup.TOPIC,
            groupId = QueueSetup.GROUP,
            containerFactory = "workers",
            concurrency = "4")
    void print(ConsumerRecord<String, String> job) throws InterruptedException {
        String label = job.value();
        int attempt = job.deliveryCount().orElseThrow();
        LOG.info("Printing {}, attempt {}", label, attempt);
        Thread.sleep(200);
        if ("unreadable".equals(label)) {
            throw new IllegalArgumentException("the label has no address");
        }
        if ("jams-always".equals(label) || ("jams-once".equals(label) && attempt == 1)) {
            throw new IllegalStateException("the paper is jammed");
        }
        LOG.info("Printed {}", label);
    }
}
