package io.highwater.broker.server.security;

import io.highwater.broker.protocol.message.DefaultPrincipalData;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/// The user of a connection.
///
/// @param hasToken whether the user authenticated with a delegation token
public record Principal(String name, boolean hasToken) {
    public static final String TYPE = "User";

    /// The principal of an unauthenticated client.
    public static final Principal ANONYMOUS = user("ANONYMOUS");

    private static final short VERSION = 0;

    public static Principal user(String name) {
        return new Principal(name, false);
    }

    /// Deserializes the output of [#bytes]. No bytes, as sent by nodes of version 0.1, mean [#ANONYMOUS].
    ///
    /// @throws MalformedMessageException if the bytes are not a valid principal
    public static Principal read(byte @Nullable [] bytes) {
        if (bytes == null || bytes.length == 0) {
            return ANONYMOUS;
        }
        var reader = new MessageReader(Unpooled.wrappedBuffer(bytes));
        if (reader.readShort() != VERSION) {
            throw new MalformedMessageException("a principal of an unknown version");
        }
        var data = DefaultPrincipalData.read(reader, VERSION);
        if (!data.type().equals(TYPE)) {
            throw new MalformedMessageException("a principal that is no user");
        }
        return new Principal(data.name(), data.tokenAuthenticated());
    }

    /// Serializes the principal for a request that is forwarded to the controller.
    public byte[] bytes() {
        ByteBuf buffer = Unpooled.buffer().writeShort(VERSION);
        new DefaultPrincipalData()
                .type(TYPE)
                .name(name)
                .tokenAuthenticated(hasToken)
                .write(new MessageWriter(buffer), VERSION);
        return ByteBufUtil.getBytes(buffer);
    }

    /// Returns the name as used in ACLs: `User:name`.
    @Override
    public String toString() {
        return TYPE + ":" + name;
    }
}
