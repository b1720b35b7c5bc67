package io.highwater.outbox.consume.internal.adapter;

import io.highwater.outbox.consume.internal.endpoint.ListenerMethod;
import io.highwater.outbox.consume.internal.endpoint.RecordFormat;
import org.springframework.kafka.support.Acknowledgment;

/// What each call needs to know about a method, looked up once.
///
/// @param format of the records that spring-kafka's adapter gets
record Signature(
        ListenerMethod method,
        RecordFormat format,
        boolean takesHeaders,
        boolean needsHeaders,
        boolean takesKeyAsText,
        boolean takesAcknowledgment) {

    static Signature of(ListenerMethod method) {
        // The adapter of a list takes payloads and keys from the records. That of a single record has its converter.
        var byDefault = method.takesList()
                ? new RecordFormat(method.takesKeyAsBytes() ? byte[].class : String.class, Object.class)
                : RecordFormat.BYTES;
        return new Signature(
                method,
                method.recordFormat().orElse(byDefault),
                method.takesHeaders(),
                method.takesHeaders() || method.replies() || method.mayUseArgumentResolver(),
                method.takesHeaders() && !method.takesKeyAsBytes(),
                method.takes(Acknowledgment.class));
    }
}
