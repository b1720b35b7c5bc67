package io.highwater.outbox.web.internal;

import java.math.BigDecimal;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.TokenBuffer;

/// A Jackson module that accepts `2.0` and `2e0` as the integer 2, as some languages write it, but not `2.5`.
public final class WholeNumbers extends SimpleModule {
    private static final int MOST_DIGITS = 19;

    public WholeNumbers() {
        super("whole-numbers");
        setDeserializerModifier(new ValueDeserializerModifier() {
            @Override
            public ValueDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> usual) {
                return usual.logicalType() == LogicalType.Integer ? new Reader(usual) : usual;
            }
        });
    }

    private static final class Reader extends DelegatingDeserializer {
        Reader(ValueDeserializer<?> usual) {
            super(usual);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
            return new Reader(usual);
        }

        /// Converts a whole decimal to an integer. The delegate rejects fractions and overflows.
        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            if (json.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && isWhole(json.getDecimalValue())) {
                try (var whole = TokenBuffer.forGeneration()) {
                    whole.writeNumber(json.getDecimalValue().toBigInteger());
                    var parser = whole.asParser(context, json);
                    parser.nextToken();
                    return super.deserialize(parser, context);
                }
            }
            return super.deserialize(json, context);
        }

        /// Checks the magnitude first, because `1e999999999` has a billion digits.
        private static boolean isWhole(BigDecimal number) {
            return (long) number.precision() - number.scale() <= MOST_DIGITS
                    && number.stripTrailingZeros().scale() <= 0;
        }
    }
}
