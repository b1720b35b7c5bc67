package io.highwater.broker.core.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.record.Varint;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compact storage for transactional ids that have no open transaction and were not used recently.
///
/// A Flink job uses a new id for each checkpoint, and each must be kept until it expires, because an evicted id cannot
/// fence its old producer. The ids are sorted into blocks and delta-encoded against the preceding id. Such an id needs
/// about 25 bytes, compared with 250 as an object.
///
/// ```
/// entry: prefix shared with the preceding id │ the rest of the id │ which numbers differ │ their deltas
/// ```
final class IdleTransactions {
    /// The maximum number of ids per block, which is unpacked for each look-up and repacked for each change.
    private static final int MAX_ENTRIES = 48;

    private static final int MAX_BYTES = 8 * 1024;

    /// Heap overhead of a block in bytes, excluding its entries and the characters of its key.
    private static final int BLOCK_BYTES = 240;

    /// The blocks, by their first transactional id.
    private final TreeMap<String, Block> blocks = new TreeMap<>();

    private final Budget budget;

    /// A block of packed entries. It is immutable, so any thread may unpack it.
    ///
    /// @param owners the owners of the entries, which refer to them by index
    /// @param ownersBytes the memory charged to each owner
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Block(byte[] entries, List<String> owners, int[] ownersBytes) {}

    IdleTransactions(Budget budget) {
        this.budget = budget;
    }

    /// Returns a copy of the id's metadata, or null. To change it, [#remove] the id.
    @Nullable
    TransactionMetadata find(String id) {
        var block = blocks.floorEntry(id);
        return block == null
                ? null
                : unpack(block.getValue()).stream()
                        .filter(known -> known.id().equals(id))
                        .findFirst()
                        .orElse(null);
    }

    /// @param transaction metadata whose transactional id is not stored yet
    void add(TransactionMetadata transaction) {
        var floor = blocks.floorKey(transaction.id());
        var key = floor == null ? blocks.ceilingKey(transaction.id()) : floor;
        var entries = key == null ? new ArrayList<TransactionMetadata>() : take(key);
        entries.add(transaction);
        entries.sort(Comparator.comparing(TransactionMetadata::id));
        put(entries);
    }

    void remove(String id) {
        var key = blocks.floorKey(id);
        if (key != null && find(id) != null) {
            var entries = take(key);
            entries.removeIf(known -> known.id().equals(id));
            put(entries);
        }
    }

    /// Returns a snapshot of all entries. They are unpacked lazily, and any thread may read the stream.
    Stream<TransactionMetadata> all() {
        return List.copyOf(blocks.values()).stream().flatMap(block -> unpack(block).stream());
    }

    private List<TransactionMetadata> take(String key) {
        var block = Objects.requireNonNull(blocks.remove(key));
        charge(block, -1);
        return unpack(block);
    }

    private void put(List<TransactionMetadata> sorted) {
        if (sorted.isEmpty()) {
            return;
        }
        var block = pack(sorted);
        if (sorted.size() > MAX_ENTRIES || (sorted.size() > 1 && block.entries().length > MAX_BYTES)) {
            put(sorted.subList(0, sorted.size() / 2));
            put(sorted.subList(sorted.size() / 2, sorted.size()));
        } else {
            blocks.put(sorted.getFirst().id(), block);
            charge(block, 1);
        }
    }

    private void charge(Block block, int sign) {
        for (int index = 0; index < block.owners().size(); index++) {
            budget.add(block.owners().get(index), (long) sign * block.ownersBytes()[index]);
        }
    }

    // ---- the format

    private static Block pack(List<TransactionMetadata> sorted) {
        var owners = sorted.stream().map(TransactionMetadata::owner).distinct().toList();
        var ownersBytes = new int[owners.size()];
        ownersBytes[0] = BLOCK_BYTES + 2 * sorted.getFirst().id().length();
        var out = Unpooled.buffer();
        var previousId = "";
        var previous = new long[TransactionMetadata.NUMBERS + 1];
        for (var transaction : sorted) {
            int begin = out.writerIndex();
            int owner = owners.indexOf(transaction.owner());
            var numbers = Arrays.copyOf(transaction.numbers(), TransactionMetadata.NUMBERS + 1);
            numbers[TransactionMetadata.NUMBERS] = owner;
            writeId(out, previousId, transaction.id());
            writeNumbers(out, previous, numbers);
            ownersBytes[owner] += out.writerIndex() - begin;
            previousId = transaction.id();
            previous = numbers;
        }
        return new Block(ByteBufUtil.getBytes(out), List.copyOf(owners), ownersBytes);
    }

    private static void writeId(ByteBuf out, String previous, String id) {
        int shared = 0;
        while (shared < Math.min(previous.length(), id.length()) && previous.charAt(shared) == id.charAt(shared)) {
            shared++;
        }
        if (shared > 0 && Character.isHighSurrogate(id.charAt(shared - 1))) {
            shared--;
        }
        var rest = id.substring(shared).getBytes(UTF_8);
        Varint.writeLong(out, shared);
        Varint.writeLong(out, rest.length);
        out.writeBytes(rest);
    }

    private static void writeNumbers(ByteBuf out, long[] previous, long[] numbers) {
        long differing = 0;
        for (int index = 0; index < numbers.length; index++) {
            differing |= numbers[index] == previous[index] ? 0 : 1L << index;
        }
        Varint.writeLong(out, differing);
        for (int index = 0; index < numbers.length; index++) {
            if (numbers[index] != previous[index]) {
                Varint.writeLong(out, numbers[index] - previous[index]);
            }
        }
    }

    private static List<TransactionMetadata> unpack(Block block) {
        var in = Unpooled.wrappedBuffer(block.entries());
        var entries = new ArrayList<TransactionMetadata>();
        var id = "";
        var numbers = new long[TransactionMetadata.NUMBERS + 1];
        while (in.isReadable()) {
            int shared = (int) Varint.readLong(in);
            id = id.substring(0, shared).concat(in.readString((int) Varint.readLong(in), UTF_8));
            long differing = Varint.readLong(in);
            for (int index = 0; index < numbers.length; index++) {
                numbers[index] += (differing & (1L << index)) == 0 ? 0 : Varint.readLong(in);
            }
            entries.add(new TransactionMetadata(
                    id, block.owners().get((int) numbers[TransactionMetadata.NUMBERS]), numbers));
        }
        return entries;
    }
}
