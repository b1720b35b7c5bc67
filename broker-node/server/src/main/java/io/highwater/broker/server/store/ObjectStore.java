package io.highwater.broker.server.store;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The object store interface of tiered storage. Writes are atomic, and are durable and visible to all readers when
/// they return. Keys are paths separated by `/`.
///
/// Every method blocks and may throw [StoreException]. A write that has thrown may still take effect, even later.
/// Thread-safety: any thread.
public interface ObjectStore extends AutoCloseable {
    /// The version of an object that does not exist.
    String ABSENT = "";

    /// @param version changes whenever the content does
    @SuppressWarnings("ArrayRecordComponent") // handed over, never compared
    record Stored(byte[] content, String version) {}

    /// @param bytes opens a stream of the same `size` bytes on each call
    record Content(long size, Supplier<InputStream> bytes) {
        public static Content of(byte[] content) {
            return new Content(content.length, () -> new ByteArrayInputStream(content));
        }
    }

    /// Receives a download in pieces, on any thread. After a broken connection, earlier positions are written
    /// again.
    interface Sink {
        /// @param piece the bytes; the array may be reused after the call
        /// @param position the offset from the start of the range
        void write(byte[] piece, long position);
    }

    /// Reads a small object completely; empty if it does not exist.
    Optional<Stored> get(String key);

    /// @param length at least 1
    /// @return false if the object is missing or ends before the range does
    boolean read(String key, long position, int length, Sink sink);

    void put(String key, Content content);

    /// Writes only if the object has this version. A version other than [#ABSENT] may also match a missing object.
    ///
    /// @return the new version; empty on a mismatch, which an earlier attempt of this call may have caused
    Optional<String> replace(String key, String version, byte[] content);

    /// Lists all keys in and below a folder, in no particular order.
    ///
    /// @param folder a key prefix that ends with `/`
    default List<String> list(String folder) {
        return list(folder, Integer.MAX_VALUE, _ -> true);
    }

    /// Lists at most `limit` keys that match `wanted`, without keeping the others in memory.
    List<String> list(String folder, int limit, Predicate<String> wanted);

    /// Lists a folder's direct subfolders, as full paths that end with `/`, in no particular order.
    default List<String> folders(String folder) {
        return list(folder).stream()
                .map(key -> key.substring(0, key.indexOf('/', folder.length()) + 1))
                .filter(path -> !path.isEmpty())
                .distinct()
                .toList();
    }

    /// Deletes an object; does nothing if it does not exist.
    void delete(String key);

    /// Closes the store. Calls that are blocked on the network fail promptly.
    @Override
    default void close() {}
}
