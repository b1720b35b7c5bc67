package io.highwater.broker.log.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextChecksumTest {
    private static final Path FILE = Path.of("/checkpoint");

    private final SimulatedDisk files = new SimulatedDisk();
    private final List<String> findings = new ArrayList<>();
    private final Disk disk = new ForwardingDisk(files) {
        @Override
        public void reportDamage(Path file, String finding) {
            findings.add(finding);
        }
    };

    @Test
    void everyFlippedBitOfACheckpointIsReportedAndChangesNoEntry() {
        var entries = List.of("orders 0 1234", "payments 12 7");
        var whole = CheckpointFile.encode(entries);
        for (var bit = 0; bit < whole.length * 8; bit++) {
            var flipped = whole.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            findings.clear();

            assertThat(read(flipped)).as("bit %s", bit).isEqualTo(entries);
            assertThat(findings).as("bit %s", bit).hasSize(1);
        }
    }

    @Test
    void aCheckpointWithMoreDamageIsPassedOver() {
        var bytes = CheckpointFile.encode(List.of("orders 0 1234"));
        bytes[13] = '8';

        assertThat(read(bytes)).isEmpty();
        assertThat(findings).singleElement().asString().contains("passed over");
    }

    @Test
    void theFilesOfApacheKafkaHaveNoSealAndAreNotDamaged() {
        assertThat(read("0\n1\norders 0 5\n".getBytes(UTF_8))).containsExactly("orders 0 5");
        assertThat(read(new byte[0])).isEmpty();
        assertThat(findings).isEmpty();
    }

    private List<String> read(byte[] content) {
        files.write(FILE, content);
        return CheckpointFile.read(disk, FILE, fields -> String.join(" ", fields), "so it goes");
    }
}
