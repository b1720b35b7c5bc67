package io.highwater.broker.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.MetadataRecordCodec;
import io.highwater.broker.log.AppendOrigin;
import io.highwater.broker.log.LogConfig;
import io.highwater.broker.log.LogState;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.message.BrokerRegistrationResponse;
import io.highwater.broker.protocol.metadata.FeatureLevelRecord;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.server.config.BrokerConfig;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a broker that is older than the cluster's metadata version.
@Tag("full")
class OldVersionIT {
    private static final String FEATURE = "metadata.version";

    @TempDir
    private Path directory;

    @Test
    void theClusterDoesNotTakeInABrokerThatIsTooOld() throws IOException {
        try (var broker = new RunningBroker(directory);
                var client = new RawClient(broker.port())) {
            var older = new BrokerRegistrationRequest()
                    .brokerId(2)
                    .clusterId(broker.broker().clusterId())
                    .incarnationId(new Uuid(1, 2))
                    .logDirs(List.of(new Uuid(3, 4)))
                    .features(List.of(new BrokerRegistrationRequest.Feature()
                            .name(FEATURE)
                            .minSupportedVersion((short) 1)
                            .maxSupportedVersion((short) (Features.METADATA_VERSION - 1))));
            short version = BrokerRegistrationRequest.HIGHEST_VERSION;

            client.send(ApiKey.BROKER_REGISTRATION, version, 1, older);

            short header = ApiKey.BROKER_REGISTRATION.responseHeaderVersion(version);
            assertThat(BrokerRegistrationResponse.read(client.receive(1, header), version)
                            .errorCode())
                    .isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
        }
    }

    @Test
    void aProgramThatIsOlderThanItsDataSaysSo() {
        var config = BrokerConfig.of(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0", "log.dirs", directory.toString(), "highwater.http.port", "-1"));
        Broker.start(config).close();
        short newer = Features.METADATA_VERSION + 1;
        agreeOn(newer);

        assertThatThrownBy(() -> Broker.start(config))
                .hasMessageContaining("the cluster uses metadata.version " + newer)
                .hasMessageContaining("start a newer one");
    }

    /// Writes the metadata version to the log, as a newer broker would.
    private void agreeOn(short level) {
        var partition = new TopicPartition("__cluster_metadata", 0);
        PartitionLog log = PartitionLog.open(
                new SystemDisk(),
                directory.resolve(partition.toString()),
                partition,
                LogConfig.of(Map.of()),
                new LogState(0, 0, false),
                0,
                _ -> {});
        var record = new MetadataRecord(new FeatureLevelRecord().name(FEATURE).featureLevel(level), (short) 0);
        var batch = new RecordBatchBuilder(Compression.NONE);
        batch.append(0, null, MetadataRecordCodec.bytes(record));
        log.append(batch.build(ByteBufAllocator.DEFAULT), log.epochs().latestEpoch(), AppendOrigin.INTERNAL, 0);
        log.close();
    }
}
