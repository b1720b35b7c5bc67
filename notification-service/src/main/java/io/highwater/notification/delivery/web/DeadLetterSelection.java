package io.highwater.notification.delivery.web;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.delivery.DeliveryStatus;
import io.highwater.notification.delivery.DeliveryViewRepository.Filter;
import io.highwater.outbox.web.RefusedRequestException;
import io.highwater.outbox.web.Texts;
import io.highwater.outbox.web.UserIds;
import io.highwater.outbox.web.Violation;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/// Criteria that select dead letters, both for listing and for redriving. Omitted criteria are ignored.
record DeadLetterSelection(
        @ArraySchema(minItems = 1, maxItems = MAX_IDS) @Nullable
        List<UUID> deliveryIds,

        @Nullable String userId,
        @Nullable UUID orderId,
        @Nullable Channel channel,
        @Schema(maxLength = MAX_TEXT_CHARS) @Nullable String type,
        @Schema(maxLength = MAX_TEXT_CHARS) @Nullable String cause,
        @Nullable DeliveryStatus status,
        @Nullable Instant since,
        @Nullable Instant until) {
    private static final int MAX_TEXT_CHARS = 256;
    static final int MAX_IDS = 1_000;
    private static final Set<DeliveryStatus> DEAD_LETTERS = Arrays.stream(DeliveryStatus.values())
            .filter(DeliveryStatus::isDeadLetter)
            .collect(Collectors.toCollection(LinkedHashSet::new));

    /// Returns the filter. Ids alone match deliveries in any status, so that an error response can name the status.
    ///
    /// @throws RefusedRequestException if a criterion is invalid
    Filter filter(OptionalLong beforeSeq) {
        if (cause != null) {
            Texts.valid("cause", cause, MAX_TEXT_CHARS);
        }
        if (type != null) {
            Texts.valid("type", type, MAX_TEXT_CHARS);
        }
        if (status != null && !status.isDeadLetter()) {
            throw new RefusedRequestException(
                    HttpStatus.BAD_REQUEST, new Violation("status", "must be one of " + DEAD_LETTERS, status));
        }
        if (since != null && until != null && !since.isBefore(until)) {
            throw new RefusedRequestException("until", "must be later than since");
        }
        var statuses = status == null ? DEAD_LETTERS : Set.of(status);
        return new Filter(
                ids(),
                Optional.ofNullable(userId).map(UserIds::validInQuery),
                Optional.ofNullable(orderId),
                ids().isEmpty() || status != null ? statuses : Set.of(),
                Optional.ofNullable(channel),
                Optional.ofNullable(cause),
                Optional.ofNullable(type),
                Optional.ofNullable(since),
                Optional.ofNullable(until),
                beforeSeq);
    }

    private Set<UUID> ids() {
        if (deliveryIds == null) {
            return Set.of();
        }
        if (deliveryIds.isEmpty()
                || deliveryIds.size() > MAX_IDS
                || deliveryIds.stream().anyMatch(Objects::isNull)) {
            throw new RefusedRequestException(
                    HttpStatus.UNPROCESSABLE_CONTENT,
                    "selection.deliveryIds",
                    "must be 1 to %s ids".formatted(MAX_IDS));
        }
        if (userId != null
                || orderId != null
                || channel != null
                || type != null
                || cause != null
                || since != null
                || until != null) {
            throw new RefusedRequestException(
                    HttpStatus.UNPROCESSABLE_CONTENT, "selection", "must have either deliveryIds or other criteria");
        }
        return Collections.unmodifiableSet(new LinkedHashSet<>(deliveryIds));
    }
}
