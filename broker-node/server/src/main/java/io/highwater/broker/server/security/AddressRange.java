package io.highwater.broker.server.security;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;

/// A range of IP addresses in CIDR notation, such as `10.0.0.0/8` or `2001:db8::/32`. Source: KIP-1276.
///
/// @param bits the prefix length
public record AddressRange(InetAddress base, int bits) {
    /// Parses a CIDR range or a single IP address; empty for other input. Host names are never resolved.
    public static Optional<AddressRange> parse(String text) {
        int slash = text.indexOf('/');
        try {
            var base = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
            int all = base.getAddress().length * Byte.SIZE;
            int bits = slash < 0 ? all : Integer.parseInt(text.substring(slash + 1));
            return bits >= 0 && bits <= all ? Optional.of(new AddressRange(base, bits)) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    boolean contains(InetAddress address) {
        byte[] own = base.getAddress();
        byte[] other = address.getAddress();
        return own.length == other.length
                && new BigInteger(1, own).xor(new BigInteger(1, other)).bitLength() <= own.length * Byte.SIZE - bits;
    }
}
