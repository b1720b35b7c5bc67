package io.highwater.outbox.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.json.JsonMapper;

/// Tests which payloads are read back.
@ExtendWith(OutputCaptureExtension.class)
class PayloadWriterTest {
    private static final String WARNING = "Note.v1 is published, but a listener could not read it";

    record Note(String text) {}

    @SuppressWarnings("NullAway") // A listener refuses this null, because the package is null-marked.
    private static final Note UNREADABLE = new Note(null);

    @Test
    void theHundredthPayloadOfAClassIsStillChecked(CapturedOutput log) {
        var writer = new PayloadWriter(JsonMapper.shared());
        write(writer, new Note("readable"), 99);

        write(writer, UNREADABLE, 1);

        assertThat(log).contains(WARNING);
    }

    @Test
    void laterOneInAHundredIsChecked(CapturedOutput log) {
        var writer = new PayloadWriter(JsonMapper.shared());
        write(writer, new Note("readable"), 101);

        write(writer, UNREADABLE, 99);
        assertThat(log).doesNotContain(WARNING);

        write(writer, UNREADABLE, 1);
        assertThat(log).contains(WARNING);
    }

    @Test
    void aWriterThatRefusesChecksEveryPayload() {
        var writer = new PayloadWriter(JsonMapper.shared(), true);
        write(writer, new Note("readable"), 150);

        assertThatIllegalArgumentException().isThrownBy(() -> write(writer, UNREADABLE, 1));
    }

    private static void write(PayloadWriter writer, Note note, int times) {
        IntStream.range(0, times).forEach(any -> writer.write(note, "Note.v1"));
    }
}
