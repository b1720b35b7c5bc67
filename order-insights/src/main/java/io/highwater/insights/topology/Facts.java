package io.highwater.insights.topology;

import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.insights.model.Fact;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Reads facts from the payloads of order events. Anything that is accepted here fits into the stores.
final class Facts {
    private static final long MAX_CENTS = 10_000_000_000_000L;
    private static final int MAX_LINES = 500;
    private static final int MAX_NAME_CHARS = 256;
    private static final Pattern REASON = Pattern.compile("[A-Z0-9_]{1,64}");
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .build();

    private Facts() {}

    /// Empty for an event that changes no number.
    ///
    /// @throws IllegalArgumentException for an unknown type, and for a payload that is not of its type
    static Optional<Fact> read(String type, byte[] payload) {
        Optional<Fact> fact = switch (type) {
            case "OrderPlaced.v1" -> Optional.of(of(parse(payload, OrderPlaced.class)));
            case "OrderShipped.v1" -> Optional.of(of(parse(payload, OrderShipped.class)));
            case "OrderRejected.v1" -> Optional.of(of(parse(payload, OrderRejected.class)));
            case "OrderReturned.v1" -> Optional.of(of(parse(payload, OrderReturned.class)));
            case "OrderConfirmed.v1", "CancellationRequested.v1", "ReturnRequested.v1", "ReturnRejected.v1" ->
                Optional.empty();
            default -> throw new IllegalArgumentException("unknown ce_type '%s'".formatted(type));
        };
        require(
                fact.stream().allMatch(read -> read.orderId() != null && isName(read.userId()) && read.at() != null),
                "an orderId, a userId and its time");
        return fact;
    }

    private static Fact of(OrderPlaced event) {
        require(event.lines() != null && event.lines().size() <= MAX_LINES, "up to " + MAX_LINES + " lines");
        var pieces = new TreeMap<String, Long>();
        for (OrderLine line : event.lines()) {
            if (line == null || !isName(line.sku()) || line.quantity() < 1) {
                throw new IllegalArgumentException("each line needs a sku and a quantity");
            }
            pieces.merge(line.sku(), (long) line.quantity(), Long::sum);
        }
        return new Fact.Placement(
                event.orderId(), event.userId(), event.placedAt(), amount(event.totalCents()), pieces);
    }

    private static Fact of(OrderShipped event) {
        return new Fact.Ending(event.orderId(), event.userId(), event.shippedAt(), Fact.Ending.SHIPPED);
    }

    private static Fact of(OrderRejected event) {
        boolean isCode =
                REASON.matcher(String.valueOf(event.reason())).matches() && !Fact.Ending.SHIPPED.equals(event.reason());
        return new Fact.Ending(event.orderId(), event.userId(), event.rejectedAt(), isCode ? event.reason() : "OTHER");
    }

    private static Fact of(OrderReturned event) {
        return new Fact.Refund(event.orderId(), event.userId(), event.returnedAt(), amount(event.refundedCents()));
    }

    private static <T> T parse(byte[] payload, Class<T> type) {
        try {
            return Optional.ofNullable(JSON.readValue(payload, type))
                    .orElseThrow(() -> new IllegalArgumentException("the payload is null"));
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    private static long amount(long cents) {
        require(cents >= 0 && cents <= MAX_CENTS, "an amount from 0 to " + MAX_CENTS + " cents");
        return cents;
    }

    private static boolean isName(@Nullable String text) {
        return text != null && !text.isEmpty() && text.length() <= MAX_NAME_CHARS;
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("the event needs " + what);
        }
    }
}
