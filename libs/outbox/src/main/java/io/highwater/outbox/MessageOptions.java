package io.highwater.outbox;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Additional options of an [OutboxMessage]. They are held in a header that is not sent, like the key of Spring's
/// `Message`, so that the record's components stay those that most messages use.
///
/// @param hasTextKey whether the message's `key` is used; otherwise `binaryKey` is, which is null for no key
record MessageOptions(
        boolean hasTextKey,
        @Nullable ByteBuffer binaryKey,
        @Nullable String type,
        @Nullable String contentType) {
    static final String HEADER = MessageOptions.class.getName();
    static final MessageOptions DEFAULT = new MessageOptions(true, null, null, null);

    /// The payload of a message without a value.
    enum Tombstone {
        TOMBSTONE
    }

    /// Returns the message's options. A string key set on a copy overrides the original's binary key.
    static MessageOptions of(OutboxMessage message) {
        if (!(message.headers().get(HEADER) instanceof MessageOptions options)) {
            return DEFAULT;
        }
        return "".equals(message.key()) ? options : new MessageOptions(true, null, options.type, options.contentType);
    }

    MessageOptions withKey(byte @Nullable [] key) {
        return new MessageOptions(false, key == null ? null : ByteBuffer.wrap(key.clone()), type, contentType);
    }

    MessageOptions withType(String type) {
        return new MessageOptions(hasTextKey, binaryKey, type, contentType);
    }

    MessageOptions withContentType(String contentType) {
        return new MessageOptions(hasTextKey, binaryKey, type, contentType);
    }

    Optional<byte[]> keyBytes() {
        return Optional.ofNullable(binaryKey).map(ByteBuffer::array);
    }
}
