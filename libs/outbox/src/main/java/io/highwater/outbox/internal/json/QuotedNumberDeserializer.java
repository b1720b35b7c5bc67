package io.highwater.outbox.internal.json;

import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/// Refuses a number in a JSON string that overflows. Jackson parses that itself, past the [ExactNumberParser].
final class QuotedNumberDeserializer extends DelegatingDeserializer {
    static final Set<Class<?>> TYPES = Set.of(Byte.class, Float.class, Double.class);

    QuotedNumberDeserializer(ValueDeserializer<?> delegate) {
        super(delegate);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
        return new QuotedNumberDeserializer(delegate);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        var text = parser.hasToken(JsonToken.VALUE_STRING) ? parser.getString() : "";
        var value = super.deserialize(parser, context);
        if (value instanceof Number number && text.chars().anyMatch(Character::isDigit)) {
            var hasWrapped = number.doubleValue() < 0 && !text.contains("-");
            if (hasWrapped || Double.isInfinite(number.doubleValue())) {
                throw ExactNumberParser.doesNotFit(parser, handledType().getSimpleName());
            }
        }
        return value;
    }
}
