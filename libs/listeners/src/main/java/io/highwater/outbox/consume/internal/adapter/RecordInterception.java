package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.failure.RecordFailure;
import java.util.Objects;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.listener.RecordInterceptor;
/// Runs a `RecordInterceptor` around the transaction of one record, as a container does around a `@Transactional`
/// method. The container itself calls it only for a listener of single records.

record RecordInterception(RecordInterceptor<Object, Object> interceptor, RecordView view) {
    private static final Logger LOG = LoggerFactory.getLogger(RecordInterception.class);

    /// @param handling gets the record as the interceptor has left it, unless it is skipped
    void around(
            ConsumerRecord<byte[], byte[]> record,
            Consumer<Object, Object> consumer,
            java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> handling) {
        var shown = view.show(record).orElse(null);
        if (shown == null) {
            handling.accept(record);
            return;
        }
        var returned = intercept(shown, consumer);
        var reported = Objects.requireNonNullElse(returned, shown);
        try {
            if (returned != null) {
                handling.accept(view.restore(record, shown, returned));
            }
            report(() -> interceptor.success(reported, consumer));
        } catch (RuntimeException e) {
            var failure = e instanceof RecordFailure && e.getCause() instanceof Exception cause ? cause : e;
            report(() -> interceptor.failure(reported, failure, consumer));
            throw e;
        } finally {
            report(() -> interceptor.afterRecord(reported, consumer));
        }
    }

    private @Nullable ConsumerRecord<Object, Object> intercept(
            ConsumerRecord<Object, Object> shown, Consumer<Object, Object> consumer) {
        try {
            return interceptor.intercept(shown, consumer);
        } catch (ClassCastException e) {
            view.warnOfOtherClasses(interceptor, e);
            return shown;
        }
    }

    /// The transaction is over, so a callback that fails must not change what becomes of the record.
    void report(Runnable callback) {
        try {
            callback.run();
        } catch (ClassCastException e) {
            view.warnOfOtherClasses(interceptor, e);
        } catch (RuntimeException e) {
            LOG.error(
                    "a callback of the interceptor {} failed",
                    interceptor.getClass().getName(),
                    e);
        }
    }
}
