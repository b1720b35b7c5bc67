package io.highwater.broker.log;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.BatchConverter;
import io.highwater.broker.protocol.record.BatchRules;
import io.highwater.broker.protocol.record.BatchValidation;
import io.highwater.broker.protocol.record.BatchValidation.Invalid;
import io.highwater.broker.protocol.record.BatchValidator;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.TimestampType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;

/// Validates a produced batch before it is appended, and converts it to the topic's codec. Needs only the log's config,
/// so it may run on any thread.
///
/// ```
/// size → frame and checksum → header → every record → codec of the topic → size again
/// ```
public final class LogValidator {
    /// A batch that decompresses to more than this many bytes is validated on another thread.
    private static final int CHEAP_DECOMPRESSED = 1024 * 1024;
    /// A batch may decompress to this multiple of `max.message.bytes`, or to the default limit if that is larger.
    private static final int GROWTH = 8;

    private LogValidator() {}

    /// The result of a validation that skips expensive batches.
    public sealed interface Precheck {
        /// The validation is complete, with the same result as [#admit].
        record Known(BatchValidation validation) implements Precheck {}

        /// The batch needs conversion or is expensive to decompress: call [#admit] on another thread.
        record Costly() implements Precheck {}
    }

    /// Validates a batch only if that takes at most a few milliseconds, even for malicious input.
    public static Precheck precheck(ByteBuf produced, LogConfig config, long nowMs) {
        if (needsConversion(produced, config)) {
            return new Precheck.Costly();
        }
        var validation = check(produced, config, rules(config, nowMs).withMaxDecompressed(CHEAP_DECOMPRESSED));
        return validation instanceof BatchValidation.TooLarge ? new Precheck.Costly() : new Precheck.Known(validation);
    }

    /// Validates a batch, however long that takes. A valid batch may be in a new buffer: see [#release].
    public static BatchValidation admit(ByteBuf produced, LogConfig config, long nowMs) {
        var rules = rules(config, nowMs);
        var validation = needsConversion(produced, config) && fits(produced, config)
                ? BatchConverter.convert(
                        produced, rules, config.compression(), config.maxMessageBytes(), ByteBufAllocator.DEFAULT)
                : check(produced, config, rules);
        return validation instanceof BatchValidation.TooLarge(var limit)
                ? refused(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "The record batch becomes larger than %s bytes when it is decompressed".formatted(limit))
                : validation;
    }

    /// Releases the validated batch's buffer unless it is the producer's. Must be called after the batch's last
    /// use.
    @SuppressWarnings("ReferenceEquality") // compares buffer identity, not content
    public static void release(BatchValidation verdict, ByteBuf produced) {
        if (verdict instanceof BatchValidation.Valid(var batch) && batch.buffer() != produced) {
            batch.buffer().release();
        }
    }

    private static BatchValidation check(ByteBuf produced, LogConfig config, BatchRules rules) {
        return fits(produced, config)
                ? BatchValidator.validate(produced, rules)
                : refused(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "The record batch has %s bytes, but max.message.bytes of the topic is %s"
                                .formatted(produced.readableBytes(), config.maxMessageBytes()));
    }

    private static boolean fits(ByteBuf produced, LogConfig config) {
        return produced.readableBytes() <= config.maxMessageBytes();
    }

    /// Whether the batch must be recompressed. False for an incomplete header, which the validator rejects.
    private static boolean needsConversion(ByteBuf produced, LogConfig config) {
        return produced.readableBytes() >= RecordBatch.HEADER_SIZE
                && config.compression().changes(new RecordBatch(produced, produced.readerIndex()).codecId());
    }

    private static BatchRules rules(LogConfig config, long nowMs) {
        var maxDecompressed = Math.max(Compression.DEFAULT_MAX_DECOMPRESSED, (long) GROWTH * config.maxMessageBytes());
        if (config.timestampType() == TimestampType.LOG_APPEND_TIME) {
            return new BatchRules(config.compacts(), Long.MIN_VALUE, Long.MAX_VALUE, maxDecompressed);
        }
        var earliest = config.timestampBeforeMaxMs() > nowMs ? 0 : nowMs - config.timestampBeforeMaxMs();
        var latest = nowMs + Math.min(config.timestampAfterMaxMs(), Long.MAX_VALUE - nowMs);
        return new BatchRules(config.compacts(), earliest, latest, maxDecompressed);
    }

    private static Invalid refused(ErrorCode error, String message) {
        return new Invalid(error, message, List.of());
    }
}
