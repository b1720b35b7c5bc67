package io.highwater.broker.compatibility.matrix;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Runs the cases on a live Apache Kafka cluster and records its last answer to each.
final class Recorder implements Reference {
    private final ApacheKafka kafka;
    private final Player player;
    private final Recording recording;
    private final Map<String, LinkedHashMap<String, List<String>>> answers = new HashMap<>();

    private Recorder(ApacheKafka kafka, Path directory, Recording recording) {
        this.kafka = kafka;
        this.recording = recording;
        player = new Player(new Side(
                "apache-kafka",
                kafka.nodes().stream().<Member>map(Member.Apache::new).toList(),
                directory));
    }

    static Recorder start(ApacheKafkaSettings settings, Path directory, Recording recording)
            throws IOException, InterruptedException {
        return new Recorder(ApacheKafka.start(settings), Files.createDirectories(directory), recording);
    }

    @Override
    public List<String> answer(String table, Case asked) throws IOException, InterruptedException {
        List<String> answer = player.play(asked);
        if (!asked.asksReference()) {
            return List.of();
        }
        answers.computeIfAbsent(table, _ -> new LinkedHashMap<>()).put(asked.name(), answer);
        return answer;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        player.close();
        kafka.close();
        for (var table : answers.entrySet()) {
            recording.write(table.getKey(), table.getValue());
        }
    }
}
