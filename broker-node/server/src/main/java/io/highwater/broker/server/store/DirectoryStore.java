package io.highwater.broker.server.store;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// An object store in a directory, which several nodes may share if its file system supports locks. A write that a
/// crash interrupts leaves a file whose name starts with the key, and which is listed like an object.
public final class DirectoryStore implements ObjectStore {
    private static final int PIECE_BYTES = 128 * 1024;
    private static final int LOCK_ATTEMPTS = 1_000;
    private static final long LOCK_PAUSE_NS = 5_000_000;

    /// Excludes the nodes within this process from each other, since a file lock is held per process.
    private static final Object IN_THIS_PROCESS = new Object();

    private final Path root;
    private final LongUnaryOperator reserve;

    /// @param root the store's directory, which the first write creates
    public DirectoryStore(Path root) {
        this(root, _ -> 0);
    }

    /// @param reserve maps the file system's size to the bytes that [#put] leaves free, since a log directory may
    ///     share it
    public DirectoryStore(Path root, LongUnaryOperator reserve) {
        this.reserve = reserve;
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public Optional<Stored> get(String key) {
        try {
            byte[] content = Files.readAllBytes(root.resolve(key));
            return Optional.of(new Stored(content, Digests.sha256Hex(content)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw fault(e);
        }
    }

    @Override
    public boolean read(String key, long position, int length, Sink sink) {
        try (var channel = FileChannel.open(root.resolve(key))) {
            InputStream in = Channels.newInputStream(channel.position(position));
            for (long done = 0; done < length; done += PIECE_BYTES) {
                var piece = new byte[(int) Math.min(PIECE_BYTES, length - done)];
                if (in.readNBytes(piece, 0, piece.length) < piece.length) {
                    return false;
                }
                sink.write(piece, done);
            }
            return true;
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            throw fault(e);
        }
    }

    @Override
    public void put(String key, Content content) {
        try {
            File disk = create(root).toFile();
            long kept = reserve.applyAsLong(disk.getTotalSpace());
            if (kept > 0 && disk.getUsableSpace() - content.size() < kept) {
                throw new StoreException("the disk of %s is full".formatted(root));
            }
            write(root.resolve(key), root.resolve(key + "." + UUID.randomUUID() + ".tmp"), content);
        } catch (IOException e) {
            throw fault(e);
        }
    }

    @Override
    public Optional<String> replace(String key, String version, byte[] content) {
        synchronized (IN_THIS_PROCESS) {
            try (var lock = FileChannel.open(create(root).resolve(".lock"), CREATE, WRITE)) {
                await(lock);
                if (!get(key).map(Stored::version).orElse(ABSENT).equals(version)) {
                    return Optional.empty();
                }
                write(root.resolve(key), root.resolve(key + ".tmp"), Content.of(content));
                return Optional.of(Digests.sha256Hex(content));
            } catch (IOException e) {
                throw fault(e);
            }
        }
    }

    private void await(FileChannel lock) throws IOException {
        for (int attempt = 0; lock.tryLock() == null; attempt++) {
            if (attempt == LOCK_ATTEMPTS) {
                throw new StoreException("another process keeps %s locked; look for a node that hangs".formatted(root));
            }
            LockSupport.parkNanos(LOCK_PAUSE_NS);
        }
    }

    private static void write(Path file, Path temporary, Content content) throws IOException {
        Path folder = create(parent(file));
        try (var channel = FileChannel.open(temporary, CREATE, WRITE, TRUNCATE_EXISTING);
                InputStream in = content.bytes().get()) {
            in.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
        force(folder);
    }

    private static Path create(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Path parent = create(parent(folder));
            Files.createDirectories(folder);
            force(parent);
        }
        return folder;
    }

    private static void force(Path folder) throws IOException {
        try (var channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }

    @Override
    public List<String> list(String folder, int limit, Predicate<String> wanted) {
        var keys = new ArrayList<String>();
        try (var children = Files.newDirectoryStream(root.resolve(folder))) {
            for (Path child : children) {
                String key = folder + child.getFileName();
                keys.addAll(
                        Files.isDirectory(child)
                                ? list(key + "/", limit - keys.size(), wanted)
                                : Stream.of(key).filter(wanted).toList());
                if (keys.size() == limit) {
                    break;
                }
            }
        } catch (NoSuchFileException _) {
            // A folder exists only while it contains objects.
        } catch (IOException e) {
            throw fault(e);
        }
        return keys;
    }

    @Override
    public List<String> folders(String folder) {
        try (var children = Files.list(root.resolve(folder))) {
            return children.filter(Files::isDirectory)
                    .map(child -> folder + child.getFileName() + "/")
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw fault(e);
        }
    }

    @Override
    public void delete(String key) {
        try {
            for (Path path = root.resolve(key); !path.equals(root); path = parent(path)) {
                Files.deleteIfExists(path);
            }
        } catch (DirectoryNotEmptyException _) {
            // Stop at the first parent folder that still contains objects.
        } catch (IOException e) {
            throw fault(e);
        }
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private StoreException fault(IOException cause) {
        return new StoreException("cannot use %s: %s; check highwater.remote.directory".formatted(root, cause), cause);
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
