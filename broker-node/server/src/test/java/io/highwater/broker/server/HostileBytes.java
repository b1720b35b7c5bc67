package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/// Generates requests for one API version from its schema, in shapes that no real client sends.
final class HostileBytes {
    private static final long[] SMALL = {0, 0, 0, 1, 1, 2, 3, 4, -1, 10_000};
    private static final long[] EXTREME = {
        -2,
        -1,
        0,
        1,
        Short.MAX_VALUE,
        65_536,
        Integer.MAX_VALUE / 2,
        Integer.MAX_VALUE - 1,
        Integer.MAX_VALUE,
        Integer.MIN_VALUE,
        Long.MAX_VALUE,
        Long.MIN_VALUE
    };

    /// Realistic values by field name, so that a request passes the first checks and its other fields are reached.
    private static final Map<String, List<String>> TEXTS = Map.of(
            "entity_type", List.of("client-id"),
            "key", List.of("producer_byte_rate", "target"),
            "principal", List.of("User:other"),
            "host", List.of("127.0.0.1"),
            "member_id", List.of(""),
            "value", List.of("1000", "compact"),
            "name", List.of("target", "target", "retention.ms", "other"));

    private static final List<String> NAMES = List.of("target", "target", "target", "other", "", "no/such name\n");
    private static final int MANY = 20_000;
    private static final int HUGE_BYTES = 8 * 1024 * 1024;

    private final RandomGenerator random;
    private final Shape shape;
    private final List<Uuid> topicIds;
    private final ByteBuf out = Unpooled.buffer();
    private boolean hasLongArray;
    private int serial = -1;

    enum Shape {
        ORDINARY,
        EXTREME_NUMBERS,
        LONGEST_NAMES,
        /// The maximum number of array entries that a request may have.
        REPEATED_ENTRIES,
        DISTINCT_ENTRIES,
        /// Far more array entries than a request may have.
        HUGE_ARRAY
    }

    private HostileBytes(RandomGenerator random, Shape shape, List<Uuid> topicIds) {
        this.random = random;
        this.shape = shape;
        this.topicIds = topicIds;
    }

    /// Returns a size-prefixed request.
    ///
    /// @param topicIds candidates for the request's UUID fields
    static ByteBuf frame(ApiKeys api, short version, Shape shape, List<Uuid> topicIds, RandomGenerator random) {
        var bytes = new HostileBytes(random, shape, topicIds);
        bytes.out.writeInt(0).writeShort(api.id).writeShort(version).writeInt(1);
        bytes.text("client_id", false, false);
        bytes.out.writeZero(api.requestHeaderVersion(version) - 1);
        bytes.value("", api.messageType.requestSchemas()[version]);
        return bytes.out.setInt(0, bytes.out.writerIndex() - Integer.BYTES);
    }

    private void value(String field, Type type) {
        boolean isCompact = type.toString().startsWith("COMPACT_");
        if (type instanceof TaggedFields tagged) {
            tagged(tagged);
        } else if (type instanceof Schema struct) {
            out.writeBytes(struct.isNullable() ? new byte[] {1} : new byte[0]);
            Arrays.stream(struct.fields()).forEach(one -> value(one.def.name, one.def.type));
        } else if (type.isArray()) {
            array(field, type.arrayElementType().orElseThrow(), isCompact);
        } else {
            primitive(field, type, isCompact);
        }
    }

    private void primitive(String field, Type type, boolean isCompact) {
        switch (type.toString().replace("COMPACT_", "").replace("NULLABLE_", "")) {
            case "BOOLEAN" -> out.writeBoolean(random.nextBoolean());
            case "INT8" -> out.writeByte((int) number(field));
            case "INT16", "UINT16" -> out.writeShort((int) number(field));
            case "INT32", "UINT32" -> out.writeInt((int) number(field));
            case "INT64" -> out.writeLong(number(field));
            case "FLOAT64" ->
                out.writeDouble(
                        shape == Shape.EXTREME_NUMBERS && random.nextBoolean() ? Double.NaN : (double) number(field));
            case "UUID" -> id();
            case "STRING" -> text(field, isCompact, type.isNullable());
            case "BYTES", "RECORDS" -> bytes(isCompact);
            default -> throw new IllegalArgumentException("%s is a %s".formatted(field, type));
        }
    }

    private void tagged(TaggedFields tagged) {
        var present = new TreeMap<>(tagged.fields());
        present.values().removeIf(field -> field.type.isNullable() || field.type.isArray() || random.nextBoolean());
        varint(present.size());
        present.forEach((tag, field) -> {
            varint(tag);
            int begin = out.writeByte(0).writerIndex();
            value(field.name, field.type);
            out.setByte(begin - 1, out.writerIndex() - begin);
        });
    }

    /// Writes an array. At most one array per request is long, either an outer or a nested one.
    private void array(String field, Type element, boolean isCompact) {
        boolean hasInnerArray = element instanceof Schema struct
                && Arrays.stream(struct.fields()).anyMatch(one -> one.def.type.isArray());
        if (shape.compareTo(Shape.REPEATED_ENTRIES) < 0 || hasLongArray || (hasInnerArray && random.nextBoolean())) {
            int count = shape == Shape.ORDINARY ? random.nextInt(3) : 1;
            length(count, isCompact);
            IntStream.range(0, count).forEach(_ -> value(field, element));
            return;
        }
        hasLongArray = true;
        if (shape == Shape.DISTINCT_ENTRIES) {
            length(MANY, isCompact);
            for (serial = 0; serial < MANY; serial++) {
                value(field, element);
            }
            serial = -1;
            return;
        }
        int begin = out.writerIndex();
        value(field, element);
        byte[] entry = ByteBufUtil.getBytes(out, begin, out.writerIndex() - begin);
        int count = shape == Shape.HUGE_ARRAY ? HUGE_BYTES / entry.length : MANY;
        out.writerIndex(begin);
        length(count, isCompact);
        IntStream.range(0, count).forEach(_ -> out.writeBytes(entry));
    }

    private long number(String field) {
        if (serial >= 0 && field.contains("partition")) {
            return serial;
        }
        if (shape != Shape.EXTREME_NUMBERS && field.endsWith("timeout_ms")) {
            return 10_000;
        }
        long[] numbers = shape == Shape.EXTREME_NUMBERS ? EXTREME : SMALL;
        // Creating 10,000 partitions is a valid request, and slow.
        long number = numbers[random.nextInt(numbers.length)];
        return number == 10_000 && (field.equals("num_partitions") || field.equals("count")) ? 5 : number;
    }

    private void id() {
        var id = topicIds.get(random.nextInt(topicIds.size()));
        out.writeLong(id.getMostSignificantBits()).writeLong(id.getLeastSignificantBits());
    }

    private void text(String field, boolean isCompact, boolean isNullable) {
        // A null entity name would set every client's quota, and a wrong cluster id is rejected immediately.
        if (isNullable && !field.equals("entity_name") && (field.equals("cluster_id") || random.nextInt(3) == 0)) {
            stringLength(-1, isCompact);
            return;
        }
        List<String> texts = TEXTS.getOrDefault(field, NAMES);
        String text = texts.get(random.nextInt(texts.size()));
        if (serial >= 0 && !TEXTS.containsKey(field)) {
            // An invalid topic name, so that the run does not create thousands of topics.
            text += "/" + serial;
        }
        if (shape == Shape.LONGEST_NAMES && random.nextInt(3) > 0) {
            text += "x".repeat(Short.MAX_VALUE - text.length());
        }
        stringLength(text.length(), isCompact);
        out.writeCharSequence(text, US_ASCII);
    }

    private void bytes(boolean isCompact) {
        var bytes = new byte[shape == Shape.LONGEST_NAMES ? 1_000_000 : random.nextInt(64)];
        random.nextBytes(bytes);
        length(bytes.length, isCompact);
        out.writeBytes(bytes);
    }

    private void stringLength(int length, boolean isCompact) {
        if (isCompact) {
            varint(length + 1);
        } else {
            out.writeShort(length);
        }
    }

    private void length(int length, boolean isCompact) {
        if (isCompact) {
            varint(length + 1);
        } else {
            out.writeInt(length);
        }
    }

    private void varint(int value) {
        new MessageWriter(out).writeUnsignedVarint(value);
    }
}
