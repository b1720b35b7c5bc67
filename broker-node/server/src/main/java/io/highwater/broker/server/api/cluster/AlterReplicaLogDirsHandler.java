package io.highwater.broker.server.api.cluster;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsRequest;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsResponse;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.highwater.broker.protocol.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.PartitionQueries;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.local.ReplicaAlterLogDirsManager;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/// Handles AlterReplicaLogDirs: starts moving replicas between log directories. DescribeLogDirs shows the progress.
public final class AlterReplicaLogDirsHandler
        implements Handler<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> {
    private static final Api<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> API =
            Api.of(ApiKey.ALTER_REPLICA_LOG_DIRS, 1, 2, AlterReplicaLogDirsRequest::read);

    private final Node node;
    private final ReplicaAlterLogDirsManager moves;

    public AlterReplicaLogDirsHandler(Node node, ReplicaAlterLogDirsManager moves) {
        this.node = node;
        this.moves = moves;
    }

    @Override
    public Api<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<AlterReplicaLogDirsResponse> handle(Call call, AlterReplicaLogDirsRequest request) {
        var questions = new PartitionQueries<String>();
        request.dirs()
                .forEach(directory -> directory.topics().forEach(topic -> {
                    questions.topic(topic.name());
                    topic.partitions().forEach(partition -> questions.ask(partition, directory.path()));
                }));
        return questions
                .answers(
                        call,
                        node,
                        (id, path) -> new AlterReplicaLogDirPartitionResult()
                                .partitionIndex(id.partition())
                                .errorCode(call.code(move(id, path))),
                        (name, answers) -> new AlterReplicaLogDirTopicResult()
                                .topicName(name)
                                .partitions(answers))
                .thenApply(topics -> new AlterReplicaLogDirsResponse().results(topics));
    }

    private ErrorCode move(TopicPartition id, String path) {
        try {
            return moves.move(id, Path.of(path));
        } catch (InvalidPathException _) {
            return ErrorCode.LOG_DIR_NOT_FOUND;
        }
    }
}
