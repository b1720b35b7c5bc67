package io.highwater.broker.server.api;

import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/// The per-partition queries of one request. Each runs on its partition's shard, and the results are grouped by topic,
/// in request order.
///
/// @param <P> the request's entry for one partition
public final class PartitionQueries<P> {
    private final List<String> topics = new ArrayList<>();
    private final List<Query<P>> questions = new ArrayList<>();

    /// The query for one partition.
    ///
    /// @param topic the index of the topic in the request
    public record Query<P>(int topic, TopicPartition id, P asked) {}

    /// Starts the queries for a topic.
    public PartitionQueries<P> topic(String name) {
        topics.add(name);
        return this;
    }

    /// Adds a query for a partition of the most recently started topic.
    public PartitionQueries<P> ask(int partition, P asked) {
        questions.add(new Query<>(topics.size() - 1, new TopicPartition(topics.getLast(), partition), asked));
        return this;
    }

    /// Returns the partitions that are queried more than once.
    public Set<TopicPartition> repeated() {
        var seen = new HashSet<TopicPartition>();
        var repeated = new HashSet<TopicPartition>();
        for (Query<P> question : questions) {
            if (!seen.add(question.id())) {
                repeated.add(question.id());
            }
        }
        return repeated;
    }

    /// Runs all queries, and completes on the call's shard with their results, grouped by `topic`.
    ///
    /// @param answer computes one result, on the partition's shard
    public <A, T> CompletionStage<List<T>> answers(
            Call call, Node node, BiFunction<TopicPartition, P, A> answer, BiFunction<String, List<A>, T> topic) {
        return laterAnswers(
                call, node, (id, asked) -> CompletableFuture.completedFuture(answer.apply(id, asked)), topic);
    }

    /// Runs the queries like [#answers], with asynchronous results.
    public <A, T> CompletionStage<List<T>> laterAnswers(
            Call call,
            Node node,
            BiFunction<TopicPartition, P, CompletionStage<A>> answer,
            BiFunction<String, List<A>, T> topic) {
        return ScatterGather.gather(
                        call.shard(),
                        questions,
                        question -> node.shards().of(question.id()),
                        question -> answer.apply(question.id(), question.asked()))
                .thenApply(all -> byTopic(all, topic));
    }

    private <A, T> List<T> byTopic(List<A> answers, BiFunction<String, List<A>, T> topic) {
        var lists = new ArrayList<List<A>>();
        topics.forEach(_ -> lists.add(new ArrayList<>()));
        for (int index = 0; index < answers.size(); index++) {
            lists.get(questions.get(index).topic()).add(answers.get(index));
        }
        var byTopic = new ArrayList<T>();
        for (int index = 0; index < topics.size(); index++) {
            byTopic.add(topic.apply(topics.get(index), lists.get(index)));
        }
        return byTopic;
    }
}
