package io.highwater.saga.engine;

/// A reply fits several commands of a saga, and names none of them as its cause. No retry can change that.
public final class AmbiguousReplyException extends IllegalArgumentException {
    AmbiguousReplyException(SagaEvent.Replied reply, String candidates) {
        super("%s fits %s, so it must name its command in ce_causationid".formatted(reply.name(), candidates));
    }
}
