package io.highwater.broker.compatibility.matrix;

import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Source of Apache Kafka's answers to the cases.
interface Reference extends AutoCloseable {
    /// Returns the recorded answers for a directory of tables, or with `-Dkafka.record=true` a live cluster
    /// whose answers are recorded.
    ///
    /// @param settings settings of the live cluster
    /// @param directory working directory of the live cluster
    static Reference to(Path tables, ApacheKafkaSettings settings, Path directory)
            throws IOException, InterruptedException {
        var recording = new Recording(tables.resolve("apache-kafka-" + System.getProperty("kafka.version")));
        return Boolean.getBoolean("kafka.record") ? Recorder.start(settings, directory, recording) : recording;
    }

    /// Returns Apache Kafka's [Answer] to the case, or an empty list if the case does not need it.
    List<String> answer(String table, Case asked) throws IOException, InterruptedException;

    @Override
    void close() throws IOException, InterruptedException;
}
