package io.highwater.outbox.internal.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.highwater.contracts.Externalized;
import io.highwater.contracts.MessageType;
import io.highwater.outbox.schema.SetupException;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.core.ResolvableType;
import org.springframework.dao.DataIntegrityViolationException;
import tools.jackson.databind.json.JsonMapper;

class PayloadWriterTest {
    private final MessageTypeOwners types = new MessageTypeOwners();
    private final PayloadWriter writer = new PayloadWriter(JsonMapper.shared(), types);
    private final PayloadReader reader = new PayloadReader(JsonMapper.shared(), types);

    record Note(String text) {
        static final AtomicInteger CREATED = new AtomicInteger();

        Note {
            CREATED.incrementAndGet();
        }
    }

    @Test
    @SuppressWarnings("NullAway") // A listener refuses this null, because the package is null-marked.
    void aPlainRecordIsReadBackOnlyOnceUnlessItHasANull() {
        var note = new Note("a");
        var before = Note.CREATED.get();

        IntStream.range(0, 10).forEach(any -> writer.write(note, "Note.v1"));

        assertThat(Note.CREATED).hasValue(before + 1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> writer.write(new Note(null), "Note.v1"))
                .withMessageContaining("Note.text is missing");
    }

    record Attributes(Map<String, Object> values) {}

    @Test
    void anUntypedValueIsCheckedEachTime() {
        writer.write(new Attributes(Map.of("ann", 5)), "Attributes.v1");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> writer.write(new Attributes(Map.of("ann", 5L)), "Attributes.v1"))
                .withMessageContaining("Attributes.values.* is Long and comes back as Integer: declare it");
    }

    @Test
    void aMapIsPlainJsonThatNeedsNoClass() {
        assertThat(writer.write(Map.of("id", 5L), "Plain.v1")).isEqualTo("{\"id\":5}");
    }

    record Appointment(
            ZonedDateTime at,
            @JsonFormat(pattern = "yyyy-MM-dd HH:mmXXX") ZonedDateTime shown) {}

    @Test
    void aTimeKeepsItsRegionOrItsOwnPattern() {
        var tokyo = ZonedDateTime.parse("2030-05-02T07:30+09:00[Asia/Tokyo]");

        assertThat(writer.write(new Appointment(tokyo, tokyo.withFixedOffsetZone()), "Appointment.v1"))
                .contains("+09:00[Asia/Tokyo]", "\"2030-05-02 07:30+09:00\"");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> writer.write(new Appointment(tokyo, tokyo), "Appointment.v1"))
                .withMessageContaining("Appointment.shown");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Means {}

    record Card(long limit) implements Means {}

    record Cash() implements Means {}

    record Changed<T extends Means>(T before, List<T> after) {}

    @Test
    void aGenericPayloadIsWrittenForTheTypeOfItsValues() {
        var changed = new Changed<Means>(new Card(5), List.of(new Cash(), new Card(6)));
        var type =
                ResolvableType.forClassWithGenerics(Changed.class, Means.class).getType();

        var json = writer.write(changed, "Changed.v1");

        assertThat(reader.read(json.getBytes(UTF_8), "Changed.v1", type)).isEqualTo(changed);
    }

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
    static class Ring<T> {
        public @Nullable T value;
        public Ring<T> next = this;
    }

    @Test
    void aGenericPayloadMayHaveACycle() {
        var ring = new Ring<Long>();
        ring.value = 5L;

        assertThat(writer.write(ring, "Ring.v1")).contains("\"next\":1");
    }

    record Pan(String digits) {
        @Override
        public String digits() {
            return "****";
        }
    }

    record Wallet(List<Pan> cards) {}

    @Test
    void aMessageWithoutElementsProvesNothingAboutTheirClass() {
        writer.write(new Wallet(List.of()), "Wallet.v1");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> writer.write(new Wallet(List.of(new Pan("4242"))), "Wallet.v1"))
                .withMessageContaining("Wallet.cards[0].digits");
    }

    record Endless(Iterable<String> lines) {}

    @Test
    void writingStopsAtTheLimit() {
        var endless = new Endless(() -> Stream.generate(() -> "line").iterator());

        assertThatThrownBy(() -> writer.write(endless, "Endless.v1"))
                .isInstanceOf(DataIntegrityViolationException.class)
                .hasMessageContaining("900000");
    }

    interface Orders {
        @Externalized(topic = "events")
        record Created() {}
    }

    interface Refunds {
        @Externalized(topic = "events")
        record Created() {}
    }

    @MessageType("Created.v1")
    record ConsumersCopy() {}

    @Test
    void twoEventsCannotHaveOneTypeButAConsumerMayHaveItsOwnClass() {
        reader.requireReadable(Orders.Created.class, "Billing");
        reader.requireReadable(ConsumersCopy.class, "Shipping");

        assertThat(writer.typeOf(Orders.Created.class)).hasValue("Created.v1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> writer.typeOf(Refunds.Created.class))
                .withMessageContainingAll("Orders$Created", "Refunds$Created", "@MessageType");
        assertThatThrownBy(() -> reader.requireReadable(Refunds.Created.class, "Refunding"))
                .isInstanceOf(SetupException.class);
    }
}
