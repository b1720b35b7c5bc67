package io.highwater.insights.topology;

import io.highwater.contracts.MessageType;
import io.highwater.contracts.orders.CancellationRequested;
import io.highwater.contracts.orders.OrderConfirmed;
import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.OrderLine;
import io.highwater.contracts.orders.OrderPlaced;
import io.highwater.contracts.orders.OrderRejected;
import io.highwater.contracts.orders.OrderReturned;
import io.highwater.contracts.orders.OrderShipped;
import io.highwater.contracts.orders.ReturnRejected;
import io.highwater.contracts.orders.ReturnRequested;
import io.highwater.insights.model.Fact;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Parses facts from the payloads of order events, with limits that ensure that every fact fits into the stores.
final class FactParser {
    private static final long MAX_CENTS = 10_000_000_000_000L;
    private static final int MAX_LINES = 500;
    private static final int MAX_NAME_CHARS = 256;
    private static final Pattern REASON = Pattern.compile("[A-Z0-9_]{1,64}");
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .build();

    /// The event classes by `ce_type`.
    private static final Map<String, Class<? extends OrderEvent>> TYPES = Stream.of(
                    OrderEvent.class.getPermittedSubclasses())
            .collect(Collectors.toUnmodifiableMap(
                    type -> type.getAnnotation(MessageType.class).value(), type -> type.asSubclass(OrderEvent.class)));

    /// The event types that affect no statistic, so their payloads are not parsed.
    private static final Set<Class<?>> UNREAD =
            Set.of(OrderConfirmed.class, CancellationRequested.class, ReturnRequested.class, ReturnRejected.class);

    private FactParser() {}

    /// Parses the event; returns empty if its type affects no statistic.
    ///
    /// @throws IllegalArgumentException if the type is unknown or the payload is invalid
    static Optional<Fact> read(String type, byte[] payload) {
        Class<? extends OrderEvent> event = TYPES.get(type);
        if (event == null) {
            throw new IllegalArgumentException("unknown ce_type '%s'".formatted(type));
        }
        if (UNREAD.contains(event)) {
            return Optional.empty();
        }
        // There is no default, so that a new event type fails to compile until it is handled.
        Optional<Fact> fact = switch (parse(payload, event)) {
            case OrderPlaced placed -> Optional.of(of(placed));
            case OrderShipped shipped -> Optional.of(of(shipped));
            case OrderRejected rejected -> Optional.of(of(rejected));
            case OrderReturned returned -> Optional.of(of(returned));
            case OrderConfirmed _, CancellationRequested _, ReturnRequested _, ReturnRejected _ -> Optional.empty();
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
