package io.highwater.relay.offset;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.lease.OwnershipCheck;
import io.highwater.relay.lease.SourceIdentity;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OffsetResolverTest {
    private static final ByteBuffer KEY = bytes("[\"outbox_orders\",{\"server\":\"orders\"}]");
    private static final ByteBuffer EARLY = bytes("{\"lsn\":1}");
    private static final ByteBuffer LATE = bytes("{\"lsn\":2}");

    @TempDir
    private Path directory;

    private final Cluster here = new Cluster();
    private final Cluster elsewhere = new Cluster();
    private OffsetFile file;

    @BeforeEach
    void nameTheFile() {
        file = new OffsetFile(directory.resolve("orders.position"));
    }

    @Test
    void afterACrashTheClusterIsAheadOfTheFile() throws Exception {
        settle("here", here);
        here.position = Optional.of(LATE);

        settle("here", here);

        assertThat(inFile()).contains(LATE);
    }

    @Test
    void aLostFileIsMadeFromTheCluster() throws Exception {
        here.position = Optional.of(LATE);

        settle("here", here);

        assertThat(inFile()).contains(LATE);
    }

    @Test
    void aMoveToAnotherClusterGoesOnWhereTheFileIs() throws Exception {
        elsewhere.position = Optional.of(LATE);
        settle("elsewhere", elsewhere);
        here.position = Optional.of(EARLY);

        settle("here", here);

        assertThat(inFile()).contains(LATE);
        assertThat(here.position).contains(LATE);
    }

    @Test
    void aTimeWithoutTransactionsMakesTheClusterOutOfDate() throws Exception {
        elsewhere.position = Optional.of(LATE);
        settle("elsewhere", elsewhere);
        OffsetResolver.leaveCluster(file);
        elsewhere.position = Optional.of(EARLY);

        settle("elsewhere", elsewhere);

        assertThat(elsewhere.position).contains(LATE);
    }

    @Test
    void aForgottenPositionIsForgottenInTheClusterToo() throws Exception {
        here.position = Optional.of(LATE);
        settle("here", here);

        OffsetResolver.forget(file);
        settle("here", here);

        assertThat(here.position).isEmpty();
        assertThat(file.read().orElseThrow()).doesNotContainKey(KEY);
    }

    private void settle(String clusterId, Cluster cluster) throws ExecutionException, InterruptedException {
        new OffsetResolver(file, new SourceIdentity("server", "1", "slot", "db"), new OwnershipCheck(Duration.ZERO))
                .settle(KEY, clusterId, cluster);
    }

    private Optional<ByteBuffer> inFile() {
        return file.read().map(entries -> entries.get(KEY));
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    private static final class Cluster implements OffsetResolver.InCluster {
        private Optional<ByteBuffer> position = Optional.empty();

        @Override
        public Optional<ByteBuffer> read() {
            return position;
        }

        @Override
        public void write(Optional<ByteBuffer> newPosition) {
            position = newPosition;
        }
    }
}
