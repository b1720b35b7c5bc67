package io.highwater.broker.protocol.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that decompressing corrupt records yields a result within the limit or a `MalformedRecordException`.
class HostileCompressionTest {
    private static final int ROUNDS = Integer.getInteger("protocol.hostile", 300);
    private static final int LIMIT = 1 << 20;

    @ParameterizedTest
    @EnumSource(value = Compression.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void damageIsRefusedOrHarmless(Compression codec) {
        for (var seed = 0; seed < ROUNDS; seed++) {
            var random = new Random(seed);
            var records = records(codec, random);
            for (var count = random.nextInt(1, 6); count > 0; count--) {
                records.setByte(random.nextInt(records.readableBytes()), random.nextInt());
            }
            if (random.nextInt(4) == 0) {
                records.writerIndex(random.nextInt(records.readableBytes()));
            }

            assertThat(sizeOf(codec, records)).as("seed %s", seed).isLessThanOrEqualTo(LIMIT);
        }
    }

    private static ByteBuf records(Compression codec, Random random) {
        var builder = new RecordBatchBuilder(codec);
        for (var count = random.nextInt(1, 20); count > 0; count--) {
            var value = new byte[random.nextInt(5_000)];
            random.nextBytes(value);
            builder.append(0, null, random.nextBoolean() ? value : new byte[value.length]);
        }
        var batch = builder.build(UnpooledByteBufAllocator.DEFAULT);
        var records = Unpooled.copiedBuffer(
                batch.slice(RecordBatch.HEADER_SIZE, batch.readableBytes() - RecordBatch.HEADER_SIZE));
        batch.release();
        return records;
    }

    /// Returns the decompressed size, or 0 if the records are rejected.
    private static int sizeOf(Compression codec, ByteBuf records) {
        try {
            return codec.decompress(records, LIMIT).readableBytes();
        } catch (MalformedRecordException _) {
            return 0;
        }
    }
}
