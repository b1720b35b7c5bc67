package io.highwater.broker.server;

import static io.highwater.broker.server.TieredTopic.numbers;
import static io.highwater.broker.server.TieredTopic.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.store.FakeAws;
import io.highwater.broker.server.store.Minio;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node that uses the AWS SDK: its credentials, heap usage, and stores that reject requests.
@Tag("full")
class S3NodeIT {
    private final String address = "127.0.0.1:" + ReservedPorts.take();

    @TempDir
    Path directory;

    private Map<String, String> settings(Object endpoint) {
        var settings = new HashMap<>(TieredTopic.NODE);
        settings.put("listeners", "PLAINTEXT://" + address);
        settings.put("highwater.remote.s3.endpoint", endpoint.toString());
        settings.put("highwater.remote.s3.bucket", FakeAws.BUCKET);
        return settings;
    }

    private Map<String, String> withKeys(Object endpoint) {
        Map<String, String> settings = settings(endpoint);
        settings.put("highwater.remote.s3.access.key.id", Minio.KEY);
        settings.put("highwater.remote.s3.secret.access.key", Minio.SECRET);
        return settings;
    }

    @Test
    void aWebIdentityExpiresAndIsRenewedDuringUploads() throws Exception {
        Path token = Files.writeString(directory.resolve("token"), "first");
        try (var aws = new FakeAws()) {
            Map<String, String> settings = settings(aws.endpoint());
            settings.put("highwater.remote.s3.credentials.chain.enable", "true");
            var variables = Map.of(
                    "AWS_WEB_IDENTITY_TOKEN_FILE", token.toString(),
                    "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/broker",
                    "AWS_ENDPOINT_URL_STS", aws.endpoint());
            try (var node = new NodeProcess(directory.resolve("node"), settings, variables);
                    var topic = new TieredTopic(address, "events").create(1)) {
                topic.tier();
                topic.write(40);
                soon().until(() -> !node.logged("Token expired").isEmpty());
                assertThat(node.logged("Token expired").getFirst())
                        .contains("finds no credentials (WebIdentityTokenFileCredentialsProvider")
                        .doesNotContain("SystemPropertyCredentialsProvider");

                aws.acceptWebIdentity("first");
                AtomicInteger written = new AtomicInteger(40);
                soon().pollInSameThread().until(() -> {
                    topic.write(20);
                    written.addAndGet(20);
                    return sessionsOfUploads(aws).size() > 1;
                });

                // After a failed renewal the SDK would pause for a minute, so both tokens are valid, as in Kubernetes.
                aws.acceptWebIdentity("second");
                Files.move(
                        Files.writeString(directory.resolve("next"), "second"), token, StandardCopyOption.ATOMIC_MOVE);
                soon().pollInSameThread().until(() -> {
                    topic.write(20);
                    written.addAndGet(20);
                    return sessionsOfUploads(aws).getLast().startsWith("second@");
                });

                topic.awaitCold();
                assertThat(topic.read(0)).isEqualTo(numbers(0, written.get()));
            }
        }
    }

    private static List<String> sessionsOfUploads(FakeAws aws) {
        return aws.writes(".log").stream()
                .map(FakeAws.Request::session)
                .distinct()
                .toList();
    }

    @Test
    void aSegmentLargerThanTheHeapGoesUpAndComesBack() throws Exception {
        // With static credentials, these variables must be ignored. They would break or redirect the SDK.
        var variables = Map.of(
                "AWS_CONFIG_FILE",
                        Files.writeString(directory.resolve("config"), "[default]\n  region = eu-west-1")
                                .toString(),
                "AWS_USE_FIPS_ENDPOINT", "true",
                "HTTP_PROXY", "http://127.0.0.1:9");
        try (var minio = new Minio(directory.resolve("minio"));
                var node = new NodeProcess(directory.resolve("node"), withKeys(minio.endpoint()), variables);
                var topic = new TieredTopic(address, "events").create(1)) {
            topic.set("segment.bytes=200000000");
            topic.write(15_000);
            topic.tier();

            assertThat(topic.read(0)).isEqualTo(numbers(0, 15_000));
            assertThat(node.metric("highwater_remote_downloaded_bytes_total"))
                    .isEqualTo(node.metric("highwater_remote_uploaded_bytes_total"));
            assertThat(node.logged("ERROR")).isEmpty();
        }
    }

    @Test
    void aNodeWithoutABucketLoadsNothingOfTheSdk() throws IOException {
        Path classes = directory.resolve("classes");
        var settings = new HashMap<>(TieredTopic.NODE);
        settings.put("listeners", "PLAINTEXT://" + address);
        var variables = Map.of("JAVA_TOOL_OPTIONS", "-Xlog:class+load:file=" + classes);
        try (var _ = new NodeProcess(directory.resolve("node"), settings, variables)) {
            soon().until(() ->
                    Files.exists(classes) && Files.readString(classes).contains(".TopicFolders "));
            assertThat(Files.readString(classes)).doesNotContain("software.amazon");
        }
    }

    @Test
    void aSegmentIsUploadedOnceThoughItsManifestIsRefused() throws Exception {
        try (var aws = new FakeAws();
                var _ = new RunningBroker(directory, withKeys(aws.endpoint()));
                var topic = new TieredTopic(address, "events").create(1)) {
            var refusals = new AtomicInteger(3);
            aws.setRule(request -> request.method().equals("PUT")
                            && request.key().endsWith("/manifest")
                            && !aws.writes(".log").isEmpty()
                            && refusals.getAndDecrement() > 0
                    ? Optional.of(FakeAws.Answer.error(403, "AccessDenied"))
                    : Optional.empty());
            topic.write(50);
            topic.tier();

            assertThat(refusals).hasValueLessThan(0);
            assertThat(aws.writes(".log")).hasSize(1);
            assertThat(topic.read(0)).isEqualTo(numbers(0, 50));
        }
    }
}
