package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/// The type of a control record. The record's key consists of a version and this type, two bytes each.
public enum ControlRecordType {
    ABORT(0),
    COMMIT(1),
    LEADER_CHANGE(2),
    SNAPSHOT_HEADER(3),
    SNAPSHOT_FOOTER(4),
    KRAFT_VERSION(5),
    KRAFT_VOTERS(6);

    private static final short KEY_VERSION = 0;
    private static final int KEY_SIZE = 2 * Short.BYTES;

    private final short id;

    ControlRecordType(int id) {
        this.id = (short) id;
    }

    /// Returns the type in a control record's key, or empty for an unknown type, whose record must be ignored.
    ///
    /// @throws MalformedRecordException if the key is too short
    public static Optional<ControlRecordType> ofKey(ByteBuf key) {
        if (key.readableBytes() < KEY_SIZE) {
            throw new MalformedRecordException("A control record's key has " + key.readableBytes() + " bytes");
        }
        var id = key.getShort(key.readerIndex() + Short.BYTES);
        for (var type : values()) {
            if (type.id == id) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }

    /// Returns the key of a control record of this type.
    public ByteBuf key() {
        return Unpooled.buffer(KEY_SIZE).writeShort(KEY_VERSION).writeShort(id);
    }
}
