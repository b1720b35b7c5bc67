package io.highwater.broker.settings;

/// A broker key that provides the default of a topic or group setting, possibly in another unit.
///
/// @param key the broker key
/// @param factor the multiplier that converts the broker key's value to the setting's unit
/// @param scope whether the broker key is dynamic
public record Synonym(String key, long factor, Scope scope) {
    static final long MINUTE_MS = 60_000;
    static final long HOUR_MS = 60 * MINUTE_MS;

    /// Converts the broker key's value to the setting's unit. A negative value means unlimited in every unit.
    public String convert(String value) {
        if (factor == 1) {
            return value;
        }
        long number = Long.parseLong(value.strip());
        return Long.toString(number < 0 ? -1 : Math.multiplyExact(number, factor));
    }

    /// Converts a value to the broker key's unit, discarding any remainder. The inverse of [#convert].
    String convertBack(String value) {
        return factor == 1 ? value : Long.toString(Long.parseLong(value) / factor);
    }

    /// Returns the unit as a suffix for the key's description, such as ", in hours".
    String unit() {
        if (factor == HOUR_MS) {
            return ", in hours";
        }
        return factor == MINUTE_MS ? ", in minutes" : "";
    }
}
