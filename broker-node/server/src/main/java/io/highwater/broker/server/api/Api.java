package io.highwater.broker.server.api;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;

/// An API and the range of versions that this node serves and advertises.
///
/// @param reader parses the request body
/// @param <Q> the request type
/// @param <R> the response type
@SuppressWarnings("UnusedTypeParameter") // ties a handler's response to its API
public record Api<Q extends Message, R extends Message>(
        ApiKey key, short minVersion, short maxVersion, RequestReader<Q> reader) {

    /// The generated `read` method of a request class.
    public interface RequestReader<Q> {
        /// Parses a request body; throws `MalformedMessageException` if it is invalid.
        Q read(MessageReader in, short version);
    }

    /// Creates an API with `int` versions, which saves callers the casts.
    public static <Q extends Message, R extends Message> Api<Q, R> of(
            ApiKey key, int minVersion, int maxVersion, RequestReader<Q> reader) {
        return new Api<>(key, (short) minVersion, (short) maxVersion, reader);
    }

    public boolean serves(short version) {
        return version >= minVersion && version <= maxVersion;
    }
}
