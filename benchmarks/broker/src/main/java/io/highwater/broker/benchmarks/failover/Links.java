package io.highwater.broker.benchmarks.failover;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/// TCP proxies in front of the nodes, one port per node. A node that is cut off exchanges no data with clients or other
/// nodes, but its connections stay open: data is delayed until [#heal], as if a cable were unplugged.
///
/// The origin of a connection is read from `/proc`, so this works only on Linux.
///
/// Thread-safety: safe; every connection has two virtual threads.
public final class Links implements AutoCloseable {
    private static final int CHUNK = 64 * 1024;
    private static final int NO_NODE = 0;

    private final IntToLongFunction pids;
    private final List<ServerSocket> servers = new ArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition healed = lock.newCondition();
    private final Set<Integer> cutOff = new HashSet<>();

    /// @param ports the nodes' listener ports, ordered by node id
    /// @param pids maps a node id to its process id, or to -1 if it has none
    Links(List<Integer> ports, IntToLongFunction pids) throws IOException {
        this.pids = pids;
        for (int i = 0; i < ports.size(); i++) {
            int node = i + 1;
            int port = ports.get(i);
            var server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
            servers.add(server);
            Thread.startVirtualThread(() -> accept(server, node, port));
        }
    }

    int port(int node) {
        return servers.get(node - 1).getLocalPort();
    }

    /// Blocks all traffic to and from the node.
    public void cutOff(int node) {
        lock.lock();
        try {
            cutOff.add(node);
        } finally {
            lock.unlock();
        }
    }

    /// Unblocks the node's traffic and delivers the delayed data.
    public void heal(int node) {
        lock.lock();
        try {
            cutOff.remove(node);
            healed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void accept(ServerSocket server, int node, int port) {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                // Use a platform thread: reading /proc would block a carrier thread and delay other connections.
                Thread.ofPlatform().daemon().start(() -> connect(client, node, port));
            } catch (IOException e) {
                return; // the server socket was closed
            }
        }
    }

    private void connect(Socket client, int node, int port) {
        try {
            await(NO_NODE, node);
            var target = new Socket();
            target.setTcpNoDelay(true);
            client.setTcpNoDelay(true);
            target.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            // Look up the origin only after connecting: it is costly, and clients retry a dead node very often.
            int from = origin(client);
            Thread.startVirtualThread(() -> copy(client, target, from, node));
            Thread.startVirtualThread(() -> copy(target, client, from, node));
        } catch (IOException e) {
            close(client); // as if the port were closed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close(client);
        }
    }

    private void copy(Socket from, Socket to, int one, int other) {
        try (from;
                to) {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            var chunk = new byte[CHUNK];
            for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
                await(one, other);
                out.write(chunk, 0, count);
            }
            await(one, other);
        } catch (IOException e) {
            return; // one side has disconnected; closing both sockets notifies the other
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void await(int one, int other) throws InterruptedException {
        lock.lock();
        try {
            while (cutOff.contains(one) || cutOff.contains(other)) {
                healed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    // ---- origin of a connection

    private int origin(Socket client) {
        OptionalLong inode = inode(client.getPort(), client.getLocalPort());
        if (inode.isEmpty()) {
            return NO_NODE;
        }
        String socket = "socket:[%s]".formatted(inode.getAsLong());
        for (int node = 1; node <= servers.size(); node++) {
            long pid = pids.applyAsLong(node);
            if (pid > 0 && owns(pid, socket)) {
                return node;
            }
        }
        return NO_NODE;
    }

    /// Finds a socket's inode in `/proc/net/tcp`, where fields 2 and 3 are the local and remote address and field
    /// 10 is the inode. The local port alone is ambiguous: connections to different servers can share it.
    private static OptionalLong inode(int localPort, int remotePort) {
        String local = suffix(localPort);
        String remote = suffix(remotePort);
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                .flatMap(Links::lines)
                .filter(line -> line.contains(local))
                .map(line -> line.trim().split("\\s+"))
                .filter(fields -> fields.length > 9 && fields[1].endsWith(local) && fields[2].endsWith(remote))
                .mapToLong(fields -> Long.parseLong(fields[9]))
                .findFirst();
    }

    private static String suffix(int port) {
        return ":" + HexFormat.of().withUpperCase().toHexDigits((short) port);
    }

    private static Stream<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file)).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean owns(long pid, String socket) {
        try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            return files.map(Links::target)
                    .flatMap(Optional::stream)
                    .anyMatch(target -> target.toString().equals(socket));
        } catch (IOException | UncheckedIOException e) {
            return false; // the process has ended
        }
    }

    private static Optional<Path> target(Path file) {
        try {
            return Optional.of(Files.readSymbolicLink(file));
        } catch (NoSuchFileException e) {
            return Optional.empty(); // the file descriptor was closed concurrently
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        servers.forEach(Links::close);
        lock.lock();
        try {
            cutOff.clear();
            healed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
