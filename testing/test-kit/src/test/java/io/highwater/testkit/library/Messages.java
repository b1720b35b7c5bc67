package io.highwater.testkit.library;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.highwater.contracts.Externalized;
import io.highwater.contracts.MessageType;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Messages with each kind of value that a schema describes.
public final class Messages {
    @Externalized(topic = "loans")
    sealed interface LoanEvent {}

    record BookLent(
            UUID loan,
            Isbn isbn,
            Optional<String> note,
            @Nullable Cover cover) implements LoanEvent {}

    @MessageType("urn:library/Stocktaking.v1")
    record Stocktaking(
            Shelf shelf,
            Map<DayOfWeek, List<Duration>> hours,
            Set<Long> copies,
            BigDecimal value,
            double weight,
            boolean closed,
            Floor floor,
            LocalDateTime at,
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate next,
            @JsonUnwrapped(prefix = "first_") Paper first,
            @Nullable Medium best,
            List<Fee> fees,
            Object anything) {}

    record Isbn(@JsonValue String digits) {}

    record Shelf(String name, List<Shelf> below) {}

    enum Floor {
        GROUND;

        @JsonValue
        long number() {
            return 0;
        }
    }

    enum Cover {
        HARD,
        NO
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "kind")
    sealed interface Medium {}

    record Paper(int pages) implements Medium {}

    record Bundle(List<Medium> parts) implements Medium {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
    sealed interface Fee {}

    record Late(int days) implements Fee {}

    private Messages() {}
}
