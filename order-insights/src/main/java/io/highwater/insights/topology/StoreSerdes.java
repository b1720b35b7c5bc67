package io.highwater.insights.topology;

import io.highwater.insights.model.DurationHistogram;
import io.highwater.insights.model.Sales;
import io.highwater.insights.model.Totals;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import tools.jackson.databind.json.JsonMapper;

/// The serdes for state store values. Sums are read and written for every event, so they are encoded as plain longs.
final class StoreSerdes {
    private static final int SALES_NUMBERS = 7;

    static final Serde<Sales> SALES = numbers(_ -> SALES_NUMBERS, StoreSerdes::putSales, StoreSerdes::getSales);
    static final Serde<Totals> TOTALS =
            numbers(_ -> 2 * SALES_NUMBERS + 3, StoreSerdes::putTotals, StoreSerdes::getTotals);
    static final Serde<DurationHistogram> DURATIONS =
            numbers(times -> 3 + 2 * times.buckets().size(), StoreSerdes::putDurations, StoreSerdes::getDurations);
    static final Serde<SagaJoinProcessor.Half> HALF = serde(
            JsonMapper.shared()::writeValueAsBytes,
            bytes -> JsonMapper.shared().readValue(bytes, SagaJoinProcessor.Half.class));

    private StoreSerdes() {}

    private static void putSales(LongBuffer out, Sales sales) {
        out.put(sales.placed()).put(sales.placedCents()).put(sales.shipped()).put(sales.revenueCents());
        out.put(sales.rejected()).put(sales.returned()).put(sales.refundedCents());
    }

    private static Sales getSales(LongBuffer in) {
        return new Sales(in.get(), in.get(), in.get(), in.get(), in.get(), in.get(), in.get());
    }

    private static void putTotals(LongBuffer out, Totals totals) {
        putSales(out, totals.sales());
        putSales(out, totals.late());
        out.put(totals.deadLetters()).put(totals.unjoined()).put(totals.streamTimeMs());
    }

    private static Totals getTotals(LongBuffer in) {
        return new Totals(getSales(in), getSales(in), in.get(), in.get(), in.get());
    }

    private static void putDurations(LongBuffer out, DurationHistogram times) {
        out.put(times.count()).put(times.sumMs()).put(times.maxMs());
        times.buckets().forEach((bound, number) -> out.put(bound).put(number));
    }

    private static DurationHistogram getDurations(LongBuffer in) {
        var times = new DurationHistogram(in.get(), in.get(), in.get(), new TreeMap<>());
        while (in.hasRemaining()) {
            times.buckets().put(in.get(), in.get());
        }
        return times;
    }

    private static <T> Serde<T> numbers(
            ToIntFunction<T> count, BiConsumer<LongBuffer, T> put, Function<LongBuffer, T> get) {
        return serde(
                value -> {
                    var bytes = ByteBuffer.allocate(Long.BYTES * count.applyAsInt(value));
                    put.accept(bytes.asLongBuffer(), value);
                    return bytes.array();
                },
                bytes -> get.apply(ByteBuffer.wrap(bytes).asLongBuffer()));
    }

    private static <T> Serde<T> serde(Function<T, byte[]> write, Function<byte[], T> read) {
        return Serdes.serdeFrom(
                (_, value) -> value == null ? null : write.apply(value),
                (_, bytes) -> bytes == null ? null : read.apply(bytes));
    }
}
