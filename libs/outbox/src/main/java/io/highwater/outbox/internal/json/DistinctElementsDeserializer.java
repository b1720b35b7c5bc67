package io.highwater.outbox.internal.json;

import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/// Refuses an array with duplicates that a `Set` would drop.
final class DistinctElementsDeserializer extends DelegatingDeserializer {
    DistinctElementsDeserializer(ValueDeserializer<?> delegate) {
        super(delegate);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
        return new DistinctElementsDeserializer(delegate);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        if (!parser.isExpectedStartArrayToken()) {
            return super.deserialize(parser, context);
        }
        var tracking = MemberTrackingParser.of(parser);
        return tracking.read(members -> {
            var value = super.deserialize(tracking, context);
            if (value instanceof Set<?> set && set.size() < members.valueCount) {
                throw new RefusedValueException(parser, "loses its duplicates: declare it as List");
            }
            return value;
        });
    }
}
