package io.highwater.broker.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Installs the pinned kafkajs version and the test scripts that use it.
public final class KafkaJs {
    private KafkaJs() {}

    /// Copies the scripts and installs kafkajs if it is missing. Concurrent tests need different folders.
    public static Path install(Path target) throws IOException, InterruptedException {
        Path sources = Path.of(System.getProperty("kafkajs.directory"));

        Files.createDirectories(target);
        for (String file : List.of("package.json", "round-trip.js", "producers.js", "login.js")) {
            Files.writeString(target.resolve(file), Files.readString(sources.resolve(file)));
        }
        if (!Files.exists(target.resolve("node_modules/kafkajs/package.json"))) {
            Command.installed(
                            "",
                            Map.of(),
                            List.of(
                                    "npm",
                                    "install",
                                    "--prefix",
                                    target.toString(),
                                    "--no-package-lock",
                                    "--no-audit",
                                    "--no-fund"))
                    .succeeded();
        }
        return target;
    }
}
