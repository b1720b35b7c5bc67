package io.highwater.broker.core.controller.security;

/// Converts between protocol codes and the enums of this package, whose first constant stands for unknown codes.
@SuppressWarnings("EnumOrdinal")
public final class Codes {
    private Codes() {}

    public static byte of(Enum<?> constant) {
        return (byte) constant.ordinal();
    }

    static <E extends Enum<E>> E parse(E[] constants, byte code) {
        return constants[code >= 0 && code < constants.length ? code : 0];
    }
}
