package io.highwater.outbox.internal.json;

import java.math.BigDecimal;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;

/// Refuses a number that its target cannot hold. Jackson would cut a fraction off, wrap a byte around, and turn a large
/// number into infinity. Its `ACCEPT_FLOAT_AS_INT` is no help, because it also refuses `2.0`.
class ExactNumberParser extends JsonParserDelegate {
    ExactNumberParser(JsonParser delegate) {
        super(delegate);
    }

    /// Lets an element of a `byte[]` be unsigned, as other languages write it.
    @Override
    public byte getByteValue() {
        var isInByteArray = streamReadContext().inArray() && currentValue() == null;
        return isInByteArray && !hasFraction() ? super.getByteValue() : exactly("byte", BigDecimal::byteValueExact);
    }

    @Override
    public short getShortValue() {
        return hasFraction() ? exactly("short", BigDecimal::shortValueExact) : super.getShortValue();
    }

    @Override
    public int getIntValue() {
        return hasFraction() ? exactly("int", BigDecimal::intValueExact) : super.getIntValue();
    }

    @Override
    public int getValueAsInt() {
        return hasFraction() ? getIntValue() : super.getValueAsInt();
    }

    @Override
    public long getLongValue() {
        return hasFraction() ? exactly("long", BigDecimal::longValueExact) : super.getLongValue();
    }

    @Override
    public long getValueAsLong() {
        return hasFraction() ? getLongValue() : super.getValueAsLong();
    }

    @Override
    public float getFloatValue() {
        var value = super.getFloatValue();
        requireInRange(value, () -> Float.toString(value), "float");
        return value;
    }

    @Override
    public double getDoubleValue() {
        var value = super.getDoubleValue();
        requireInRange(value, () -> Double.toString(value), "double");
        return value;
    }

    /// Decides the class of a fraction in an `Object` or a `JsonNode`: `Double` only if that keeps all its digits.
    @Override
    public NumberTypeFP getNumberTypeFP() {
        var type = super.getNumberTypeFP();
        return type == NumberTypeFP.UNKNOWN && hasFraction() && !isNaN() && !fitsDouble(decimal())
                ? NumberTypeFP.BIG_DECIMAL
                : type;
    }

    @Override
    public Number getNumberValue() {
        return getNumberTypeFP() == NumberTypeFP.BIG_DECIMAL ? getDecimalValue() : super.getNumberValue();
    }

    /// Lets content that Jackson buffers keep its digits too.
    @Override
    public Object getNumberValueDeferred() {
        return getNumberTypeFP() == NumberTypeFP.BIG_DECIMAL ? getDecimalValue() : super.getNumberValueDeferred();
    }

    /// Trailing zeros count as digits, so that 19.90 does not become 19.9.
    private static boolean fitsDouble(BigDecimal number) {
        var rounded = number.doubleValue();
        if (!Double.isFinite(rounded)) {
            return false;
        }
        var shortest = BigDecimal.valueOf(rounded);
        return shortest.compareTo(number) == 0 && number.scale() <= Math.max(1, shortest.scale());
    }

    private boolean hasFraction() {
        return hasToken(JsonToken.VALUE_NUMBER_FLOAT);
    }

    /// Parses the text, because after `getDecimalValue` the parser would turn -0.0 into 0.0.
    private BigDecimal decimal() {
        return new BigDecimal(getString());
    }

    private <T> T exactly(String type, Function<BigDecimal, T> conversion) {
        try {
            return conversion.apply(decimal());
        } catch (ArithmeticException | NumberFormatException e) {
            throw doesNotFit(this, type);
        }
    }

    /// A fraction is rounded, as its type demands. A whole number must come back, exactly or as the value's `text`.
    private void requireInRange(double value, Supplier<String> text, String type) {
        var fits = Double.isInfinite(value) ? isNaN() : value != 0 || decimal().signum() == 0;
        if (fits && hasToken(JsonToken.VALUE_NUMBER_INT)) {
            fits = decimal().compareTo(new BigDecimal(value)) == 0
                    || decimal().compareTo(new BigDecimal(text.get())) == 0;
        }
        if (!fits) {
            throw doesNotFit(this, type);
        }
    }

    static RefusedValueException doesNotFit(JsonParser parser, String type) {
        return new RefusedValueException(
                parser, "has a number that does not fit the type %s: declare it as BigDecimal".formatted(type));
    }
}
