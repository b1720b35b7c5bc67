package io.highwater.insights.projection;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.kafka.common.Uuid;
import org.rocksdb.NativeLibraryLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.FileSystemUtils;

/// The state directory of one instance. It only caches the changelogs, so any part of it may be deleted.
final class StateDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StateDirectory.class);

    /// The version of the stores' data format.
    private static final String VERSION = "v1";

    private final Path root;
    private final FileChannel lock;

    private StateDirectory(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /// @throws InvalidConfigurationPropertyValueException if it is read-only or locked by another instance
    static StateDirectory open(Path root) {
        try {
            var lock = FileChannel.open(
                    Files.createDirectories(root).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (lock.tryLock() == null) {
                lock.close();
                throw unusable(root, "another instance uses it");
            }
            // RocksDB unpacks its 15 MB library here. In the temp directory, each killed process would leave a copy.
            NativeLibraryLoader.getInstance().loadLibrary(root.toString());
            return new StateDirectory(root, lock);
        } catch (IOException e) {
            throw unusable(root, e.toString());
        }
    }

    /// Returns the subdirectory for this format version and cluster. Other subdirectories are logged and kept.
    Path on(Uuid cluster) throws IOException {
        Path own = Files.createDirectories(root.resolve(VERSION + "-" + cluster));
        try (var others = Files.newDirectoryStream(root, "v[0-9]*-*")) {
            for (Path other : others) {
                if (Files.isDirectory(other) && !other.equals(own)) {
                    LOG.atWarn()
                            .addKeyValue("folder", other)
                            .log("{} is state of another version or cluster, and can be deleted", other);
                }
            }
        }
        return own;
    }

    /// Deletes the state of earlier generations from `own`, a directory returned by [#on].
    static void deleteBefore(Path own, int generation) throws IOException {
        try (var folders = Files.newDirectoryStream(own)) {
            for (Path folder : folders) {
                if (Generation.numberIn(folder.getFileName().toString()).orElse(generation) < generation) {
                    FileSystemUtils.deleteRecursively(folder);
                }
            }
        }
    }

    private static InvalidConfigurationPropertyValueException unusable(Path root, String reason) {
        return new InvalidConfigurationPropertyValueException(
                "highwater.insights.state-directory",
                root,
                reason + ". Give this instance an empty directory; it restores its state from the broker");
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
