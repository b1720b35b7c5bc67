package io.highwater.broker.log.store;

import io.highwater.broker.protocol.record.Crc32C;
import io.netty.buffer.ByteBuf;

/// Corrects a single flipped bit. A CRC-32C identifies the bit in data of up to 256 MiB.
public final class FlippedBit {
    private static final int POLYNOMIAL = 0x82F63B78;

    private FlippedBit() {}

    /// Corrects a single flipped bit, if that explains why the checksum of the bytes differs from `expected`.
    ///
    /// @return whether the bytes are correct afterwards, which includes a flipped bit in the checksum itself
    public static boolean repair(ByteBuf bytes, int from, int length, int expected) {
        int difference = expected ^ (int) Crc32C.compute(bytes, from, length);
        if (Integer.bitCount(difference) <= 1) {
            return true;
        }
        // The CRC is linear: `effect` is the change that flipping one bit causes, from the last bit backwards.
        int effect = 1;
        for (long bit = 8L * length - 1; bit >= 0; bit--) {
            effect = (effect >>> 1) ^ (-(effect & 1) & POLYNOMIAL);
            if (effect == difference) {
                int at = from + (int) (bit / 8);
                bytes.setByte(at, bytes.getByte(at) ^ (1 << (bit % 8)));
                return true;
            }
        }
        return false;
    }
}
