package io.highwater.tracing;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zipkin2.reporter.BytesMessageSender;

/// Drops spans that Zipkin does not accept, and logs that once. The exporter would log a stack trace for each batch.
///
/// Thread-safety: safe.
final class DroppingSender extends BytesMessageSender.Base {
    private static final Logger LOG = LoggerFactory.getLogger(DroppingSender.class);

    private final AtomicBoolean failing = new AtomicBoolean();
    private final BytesMessageSender zipkin;

    DroppingSender(BytesMessageSender zipkin) {
        super(zipkin.encoding());
        this.zipkin = zipkin;
    }

    @Override
    public void send(List<byte[]> spans) {
        // A batch is empty if all of its spans were filtered out, and does not show whether Zipkin is up.
        if (spans.isEmpty()) {
            return;
        }
        try {
            zipkin.send(spans);
            if (failing.getAndSet(false)) {
                LOG.info("Zipkin takes spans again");
            }
        } catch (IOException e) {
            if (!failing.getAndSet(true)) {
                LOG.warn("spans are dropped until Zipkin takes them: {}", e.toString());
            }
        }
    }

    @Override
    public int messageMaxBytes() {
        return zipkin.messageMaxBytes();
    }

    @Override
    public void close() throws IOException {
        zipkin.close();
    }
}
