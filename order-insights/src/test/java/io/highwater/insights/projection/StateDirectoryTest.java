package io.highwater.insights.projection;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class StateDirectoryTest {
    @Test
    void onlyStateOfAnotherClusterIsOfferedForDeletion(@TempDir Path root) throws IOException {
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        ((Logger) LoggerFactory.getLogger(StateDirectory.class)).addAppender(log);
        Files.createDirectory(root.resolve("lost+found"));
        try (var folder = StateDirectory.open(root)) {
            Path former = folder.on(new Uuid(1, 1));

            folder.on(new Uuid(2, 2));

            assertThat(log.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .containsExactly(former + " is state of another version or cluster, and can be deleted");
        }
    }
}
