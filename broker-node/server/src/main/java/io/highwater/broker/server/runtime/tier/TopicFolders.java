package io.highwater.broker.server.runtime.tier;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.protocol.Uuid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the topics in the object store with the metadata: removes deleted topics, and reports unknown ones.
///
/// Thread-safety: [#follow] on the node's first shard; one [#check] at a time, on any other thread.
final class TopicFolders {
    private static final Logger LOG = LoggerFactory.getLogger(TopicFolders.class);
    private static final String NAME = "tiered storage";
    private static final int NAMED = 10;

    private final RemoteLogManager.Setup node;
    private final Archive archive;
    private final DeletedTopics deleted;

    /// Topics without unknown partitions. Only a restore changes that, so this process does not list them again.
    private final Set<Uuid> searched = ConcurrentHashMap.newKeySet();

    private List<TopicImage> noted = List.of();
    private volatile List<String> suspected = List.of();
    private volatile int unknownCount;

    /// Reads the list of deleted topics from disk. Blocking.
    TopicFolders(RemoteLogManager.Setup node, Archive archive) {
        this.node = node;
        this.archive = archive;
        this.deleted = new DeletedTopics(
                node.directories().metadataDisk(), node.directories().metadataPath());
    }

    /// Implements [RemoteLogManager#follow].
    CompletionStage<Void> follow(MetadataImage image) {
        if (image.deletedTieredTopics().equals(noted)) {
            return CompletableFuture.completedFuture(null);
        }
        Set<TopicImage> before = Set.copyOf(noted);
        noted = image.deletedTieredTopics();
        List<String> news = names(noted.stream().filter(topic -> !before.contains(topic)));
        return node.background().submit(node.shard(), () -> {
            deleted.add(news);
            return null;
        });
    }

    /// Purges deleted topics, and reports unknown folders. Blocking. A folder is reported only after two checks,
    /// because this node's metadata may not include a new topic yet.
    ///
    /// @return whether no folder is waiting for its second check
    boolean check() {
        List<TopicImage> topics = node.metadata().image().tieredTopics();
        var known = new HashSet<>(names(topics.stream()));
        deleted.remove(deleted.all().stream()
                .filter(topic -> !known.contains(topic) && archive.purge(topic))
                .toList());
        known.addAll(deleted.all());
        Set<String> before = Set.copyOf(suspected);
        suspected = Stream.concat(archive.unknownTopics(known).stream(), unknownPartitions(topics).stream())
                .toList();
        report(suspected.stream().filter(before::contains).toList());
        return before.containsAll(suspected);
    }

    private List<String> unknownPartitions(List<TopicImage> topics) {
        searched.retainAll(topics.stream().map(TopicImage::id).collect(Collectors.toSet()));
        var unknown = new ArrayList<String>();
        for (TopicImage topic : topics) {
            if (!searched.contains(topic.id()) && !unknown.addAll(archive.unknownPartitions(topic))) {
                searched.add(topic.id());
            }
        }
        return unknown;
    }

    private void report(List<String> unknown) {
        unknownCount = unknown.size();
        String text =
                ("%s folders in the store belong to no tiered partition, as after a restore, and are kept: %s; copy"
                                + " what you need, then delete them")
                        .formatted(unknown.size(), unknown.stream().limit(NAMED).toList());
        if (unknown.isEmpty()) {
            node.metadata().warnings().end(NAME);
        } else if (node.metadata().warnings().begin(NAME, text)) {
            LOG.warn("{}: {}", NAME, text);
        }
    }

    int unknownCount() {
        return unknownCount;
    }

    private static List<String> names(Stream<TopicImage> topics) {
        return topics.map(topic -> Archive.topic(topic.name(), topic.id())).toList();
    }
}
