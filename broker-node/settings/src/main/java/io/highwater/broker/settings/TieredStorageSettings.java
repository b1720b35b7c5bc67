package io.highwater.broker.settings;

import java.util.List;

/// Settings for tiered storage, which moves old segments to an object store.
interface TieredStorageSettings {
    Section REMOTE_TOPICS = Section.of(Scope.TOPIC, "Tiered storage of topics");

    Setting<Boolean> REMOTE_STORAGE = REMOTE_TOPICS
            .bool("remote.storage.enable", false)
            .is("Whether closed segments are copied to the object store.");
    Setting<Boolean> REMOTE_COPY_DISABLE = REMOTE_TOPICS
            .bool("remote.log.copy.disable", false)
            .is("Whether copying is paused; what is in the store can still be read.");
    Setting<Boolean> REMOTE_DELETE_ON_DISABLE = REMOTE_TOPICS
            .bool("remote.log.delete.on.disable", false)
            .is("Allows to switch tiering off, which deletes what is in the store.");
    Setting<Long> LOCAL_RETENTION_MS = REMOTE_TOPICS
            .longInteger("local.retention.ms", -2)
            .atLeast(-2)
            .broker("log.local.retention.ms")
            .is("How long segments stay on local disks once they are remote; -2 means retention.ms.");
    Setting<Long> LOCAL_RETENTION_BYTES = REMOTE_TOPICS
            .longInteger("local.retention.bytes", -2)
            .atLeast(-2)
            .broker("log.local.retention.bytes")
            .is("How many bytes stay on local disks once they are remote; -2 means retention.bytes.");
    List<Setting<?>> REMOTE_TOPICS_UNSUPPORTED = List.of(
            REMOTE_TOPICS
                    .longInteger("remote.copy.lag.ms", 0)
                    .atLeast(-1)
                    .broker("log.remote.copy.lag.ms")
                    .withoutEffect("a segment is copied as soon as it is closed")
                    .is("Age from which a segment is copied."),
            REMOTE_TOPICS
                    .longInteger("remote.copy.lag.bytes", -1)
                    .atLeast(-1)
                    .broker("log.remote.copy.lag.bytes")
                    .withoutEffect("a segment is copied as soon as it is closed")
                    .is("Bytes of newer records from which a segment is copied."));

    Section TIERS = Section.of(Scope.READ_ONLY, "Tiered storage");

    Setting<Boolean> TIERED_STORAGE = TIERS.bool("remote.log.storage.system.enable", false)
            .is("Whether topics may keep their history in an object store.");
    Setting<String> REMOTE_DIRECTORY = TIERS.text("highwater.remote.directory", "")
            .is("The store if there is no bucket. A cluster shares it; a single node takes `remote` in its first"
                    + " log directory.");
    Setting<String> S3_BUCKET = TIERS.text("highwater.remote.s3.bucket", "").is("The bucket, which must exist.");
    Setting<String> S3_PREFIX =
            TIERS.text("highwater.remote.s3.prefix", "").is("The folder in the bucket; each cluster needs its own.");
    Setting<String> S3_ENDPOINT =
            TIERS.text("highwater.remote.s3.endpoint", "").is("The store's URL; empty for Amazon S3.");
    Setting<String> S3_REGION =
            TIERS.text("highwater.remote.s3.region", "").is("The bucket's region; else AWS_REGION, else us-east-1.");
    Setting<String> S3_ADDRESSING = TIERS.text("highwater.remote.s3.addressing", "auto")
            .among("auto", "path", "host")
            .is("Where a URL names the bucket; auto means host for Amazon S3, and path for other endpoints and"
                    + " names with dots.");
    Setting<String> S3_ACCESS_KEY_ID = TIERS.<String>define("highwater.remote.s3.access.key.id", Type.PASSWORD, null)
            .is("The access key; else AWS_ACCESS_KEY_ID.");
    Setting<String> S3_SECRET_ACCESS_KEY = TIERS.<String>define(
                    "highwater.remote.s3.secret.access.key", Type.PASSWORD, null)
            .is("Its secret; else AWS_SECRET_ACCESS_KEY.");
    Setting<Boolean> S3_CREDENTIALS_CHAIN = TIERS.bool("highwater.remote.s3.credentials.chain.enable", false)
            .is("Whether credentials come from the AWS SDK's default chain, which knows roles, web identities and"
                    + " profiles.");
    Setting<Long> REMOTE_CACHE_BYTES = TIERS.longInteger("highwater.remote.cache.bytes", 256L * 1024 * 1024)
            .atLeast(1)
            .is("Disk space for downloaded records.");
    Setting<Long> REMOTE_INTERVAL_MS = TIERS.longInteger("remote.log.manager.task.interval.ms", 30_000)
            .atLeast(1)
            .is("How often retention and the store are checked. A closed segment does not wait for it.");
    Setting<Integer> REMOTE_COPIERS = TIERS.integer("remote.log.manager.copier.thread.pool.size", 10)
            .atLeast(1)
            .dynamic()
            .is("Uploads at a time.");
    Setting<Integer> REMOTE_READERS =
            TIERS.integer("remote.log.reader.threads", 10).atLeast(1).dynamic().is("Downloads at a time.");
    Setting<Long> REMOTE_COPY_RATE = TIERS.longInteger("remote.log.manager.copy.max.bytes.per.second", Long.MAX_VALUE)
            .atLeast(1)
            .dynamic()
            .is("Bytes per second that may be uploaded, on average.");
    Setting<Long> REMOTE_FETCH_RATE = TIERS.longInteger("remote.log.manager.fetch.max.bytes.per.second", Long.MAX_VALUE)
            .atLeast(1)
            .dynamic()
            .is("Bytes per second that may be downloaded, on average.");
    Setting<Long> REMOTE_SEARCH_TIMEOUT_MS = TIERS.longInteger("remote.list.offsets.request.timeout.ms", 30_000)
            .atLeast(1)
            .dynamic()
            .is("How long a search by time waits for the store.");
    Setting<Boolean> FOLLOWERS_SKIP_TIERED = TIERS.bool("follower.fetch.last.tiered.offset.enable", true)
            .dynamic()
            .is("Whether a leader lets an empty replica begin behind all that is in the store.");

    Section REMOTE = Section.withoutEffect(
            Scope.READ_ONLY, "Plug-ins and tuning of tiered storage", "store and catalogue are built in");

    List<Setting<?>> REMOTE_UNSUPPORTED = List.of(
            REMOTE.integer("remote.fetch.max.wait.ms", 500)
                    .atLeast(1)
                    .dynamic()
                    .is("How long a fetch waits for remote storage."),
            REMOTE.longInteger("remote.log.index.file.cache.total.size.bytes", 1_073_741_824)
                    .atLeast(1)
                    .dynamic()
                    .is("Disk space for indexes of remote segments."),
            REMOTE.longInteger("remote.log.index.file.cache.ttl.ms", 900_000)
                    .atLeast(-1)
                    .is("How long an unused index stays there."),
            REMOTE.integer("remote.log.manager.copy.quota.window.num", 11)
                    .atLeast(1)
                    .is("Windows over which the rate of uploads is averaged."),
            REMOTE.integer("remote.log.manager.copy.quota.window.size.seconds", 1)
                    .atLeast(1)
                    .is("Length of such a window."),
            REMOTE.integer("remote.log.manager.expiration.thread.pool.size", 10)
                    .atLeast(1)
                    .dynamic()
                    .is("Threads that delete remote segments."),
            REMOTE.integer("remote.log.manager.fetch.quota.window.num", 11)
                    .atLeast(1)
                    .is("Windows over which the rate of downloads is averaged."),
            REMOTE.integer("remote.log.manager.fetch.quota.window.size.seconds", 1)
                    .atLeast(1)
                    .is("Length of such a window."),
            REMOTE.integer("remote.log.manager.follower.thread.pool.size", 2)
                    .atLeast(1)
                    .dynamic()
                    .is("Threads of followers."),
            REMOTE.longInteger("remote.log.manager.task.retry.backoff.max.ms", 30_000)
                    .atLeast(1)
                    .is("Longest wait after a failed upload."),
            REMOTE.longInteger("remote.log.manager.task.retry.backoff.ms", 500)
                    .atLeast(1)
                    .is("Wait after a failed upload."),
            REMOTE.decimal("remote.log.manager.task.retry.jitter", 0.2).is("Random part of that wait."),
            REMOTE.integer("remote.log.manager.thread.pool.size", 2).atLeast(1).is("Threads that schedule uploads."),
            REMOTE.integer("remote.log.metadata.custom.metadata.max.bytes", 128)
                    .atLeast(0)
                    .is("Largest note that remote storage may attach to a segment."),
            REMOTE.text(
                            "remote.log.metadata.manager.class.name",
                            "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager")
                    .is("The class that remembers which segments are remote."),
            REMOTE.text("remote.log.metadata.manager.class.path", null).is("Where that class is found."),
            REMOTE.text("remote.log.metadata.manager.impl.prefix", "rlmm.config.")
                    .is("How the keys begin that are passed to it."),
            REMOTE.text("remote.log.metadata.manager.listener.name", null)
                    .is("The listener on which it reaches brokers."),
            REMOTE.integer("remote.log.reader.max.pending.tasks", 100)
                    .atLeast(1)
                    .is("Downloads that may wait."),
            REMOTE.text("remote.log.storage.manager.class.name", null).is("The class that stores segments."),
            REMOTE.text("remote.log.storage.manager.class.path", null).is("Where that class is found."),
            REMOTE.text("remote.log.storage.manager.impl.prefix", "rsm.config.")
                    .is("How the keys begin that are passed to it."));
}
