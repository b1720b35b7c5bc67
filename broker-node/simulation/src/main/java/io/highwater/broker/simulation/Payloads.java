package io.highwater.broker.simulation;

import io.highwater.broker.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/// Creates record values: a string that identifies the record to the checkers, padded with spaces to the record size.
final class Payloads {
    private static final byte PADDING = ' ';
    private static final int KIB = 1024;

    /// The maximum of large records per run, because each write copies the whole simulated file.
    private static final int LARGE_RECORDS = 4;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final boolean areLarge;
    private int largeLeft;

    /// @param areLarge whether some records are larger than a few bytes
    Payloads(Simulation simulation, boolean areLarge, RandomGenerator random) {
        this.simulation = simulation;
        this.random = random;
        this.areLarge = areLarge;
        this.largeLeft = areLarge ? LARGE_RECORDS : 0;
    }

    boolean areLarge() {
        return areLarge;
    }

    /// Returns the next record's size: usually 0, meaning no padding, and occasionally up to 300 KiB.
    int anyBytes() {
        if (largeLeft == 0 || random.nextInt(30) > 0) {
            return 0;
        }
        largeLeft--;
        return random.nextInt((random.nextBoolean() ? 16 : 260) * KIB, 300 * KIB + 1);
    }

    /// Returns the size of a record in a burst: large enough to trigger the broker's `Linger`.
    int burstBytes() {
        return random.nextInt(4 * KIB, 8 * KIB);
    }

    /// Returns a random fetch size, often smaller than a batch.
    int fetchBytes(RandomGenerator ofReader) {
        return ofReader.nextInt(1, areLarge && ofReader.nextBoolean() ? 400 * KIB : 4_000);
    }

    static byte[] of(String text, int bytes) {
        byte[] own = text.getBytes(StandardCharsets.UTF_8);
        byte[] padded = Arrays.copyOf(own, Math.max(own.length, bytes));
        Arrays.fill(padded, own.length, padded.length, PADDING);
        return padded;
    }

    static String text(ByteBuf value) {
        int length = value.bytesBefore(PADDING);
        return value.toString(value.readerIndex(), length < 0 ? value.readableBytes() : length, StandardCharsets.UTF_8);
    }

    /// Verifies a fetched batch's checksum, which is the only check of its padding.
    void wasRead(RecordBatch batch) {
        if (!batch.isValidCrc()) {
            throw new Violation("the batch at offset %s was read with a wrong checksum".formatted(batch.baseOffset()));
        }
        if (batch.sizeInBytes() > 256 * KIB) {
            simulation.reached(Situation.LARGE_RECORD_READ);
        }
    }
}
