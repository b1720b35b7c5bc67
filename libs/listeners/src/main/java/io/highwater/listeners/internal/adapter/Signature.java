package io.highwater.listeners.internal.adapter;

import io.highwater.listeners.internal.endpoint.ListenerMethod;
import io.highwater.listeners.internal.endpoint.RecordFormat;
import io.highwater.listeners.internal.transaction.HandlerTransaction;
import org.springframework.kafka.support.Acknowledgment;

/// The cached properties of a listener method that each call needs.
///
/// @param format the format of the records that are passed to spring-kafka's adapter
record Signature(
        ListenerMethod method,
        HandlerTransaction transaction,
        RecordFormat format,
        boolean takesHeaders,
        boolean needsHeaders,
        boolean takesKeyAsText,
        boolean takesAcknowledgment) {

    static Signature of(ListenerMethod method, HandlerTransaction transaction) {
        // The batch adapter reads payloads and keys from the records. The record adapter uses InvocationConverter.
        var byDefault = method.takesList()
                ? new RecordFormat(method.takesKeyAsBytes() ? byte[].class : String.class, Object.class)
                : RecordFormat.BYTES;
        return new Signature(
                method,
                transaction,
                method.recordFormat().orElse(byDefault),
                method.takesHeaders(),
                method.takesHeaders() || method.mayUseArgumentResolver(),
                method.takesHeaders() && !method.takesKeyAsBytes(),
                method.takes(Acknowledgment.class));
    }
}
