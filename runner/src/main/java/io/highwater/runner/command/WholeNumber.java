package io.highwater.runner.command;

import io.highwater.runner.topology.Instance;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// A converter for integer options. Non-numeric and out-of-range values are rejected with the allowed range.
public abstract class WholeNumber implements ITypeConverter<Integer> {
    private final int least;
    private final int most;

    private WholeNumber(int least, int most) {
        this.least = least;
        this.most = most;
    }

    @Override
    public Integer convert(String text) {
        try {
            int number = Integer.parseInt(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException _) {
            // Rejected below, like a number out of range.
        }
        throw new TypeConversionException("a number from %s to %s is needed but got '%s'".formatted(least, most, text));
    }

    static final class Port extends WholeNumber {
        Port() {
            super(1, 65_535);
        }
    }

    static final class PortOffset extends WholeNumber {
        PortOffset() {
            super(0, 50_000);
        }
    }

    static final class Brokers extends WholeNumber {
        Brokers() {
            super(1, 9);
        }
    }

    static final class Instances extends WholeNumber {
        Instances() {
            super(0, Instance.MOST);
        }
    }

    /// A rate per second.
    static final class Rate extends WholeNumber {
        Rate() {
            super(1, 10_000);
        }
    }

    /// A duration in seconds, up to one day.
    public static final class Seconds extends WholeNumber {
        Seconds() {
            super(1, 86_400);
        }
    }

    static final class Seed extends WholeNumber {
        Seed() {
            super(0, Integer.MAX_VALUE);
        }
    }
}
