package io.highwater.broker.server.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A minimal HTTP server: one request per connection, without a body. The port is unauthenticated, so connections,
/// request size and time are all limited. The JDK's server has only JVM-wide limits, which an embedded broker must not
/// set.
///
/// Thread-safety: any thread may close it.
final class PageServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);

    /// The connection limit. Beyond it the oldest is closed, so a client that sends its request promptly is served.
    private static final int MAX_CONNECTIONS = 64;

    /// The request size limit. It is generous because browsers send a host's cookies to each of its ports.
    private static final int MAX_REQUEST_BYTES = 32 * 1024;

    private static final Pattern REQUEST = Pattern.compile("([A-Z]+) (?:http://[^/ ]*)?(/\\S*) HTTP/1\\.\\d\\r?\\n");
    private static final Duration RETRY = Duration.ofMillis(100);

    private final ServerSocket socket = new ServerSocket();
    private final Pages pages;
    private final Duration timeout;
    private final Runnable onCutOff;

    /// The open connections and their threads, oldest first. Guarded by itself.
    private final SequencedMap<Socket, Thread> connections = new LinkedHashMap<>();

    /// Produces the responses; called on a separate thread for each request.
    interface Pages {
        /// Handles a request. Must send exactly one response.
        void answer(String path, Response response) throws IOException, InterruptedException;
    }

    interface Response {
        /// @param status the status code and reason phrase, such as `200 OK`
        void send(String status, String type, String body) throws IOException;
    }

    /// Binds the port and starts serving.
    ///
    /// @param timeout how long a client may take from connecting to receiving its response
    /// @param onCutOff called for each connection that is closed because of a limit
    PageServer(InetSocketAddress address, Pages pages, Duration timeout, Runnable onCutOff) throws IOException {
        this.pages = pages;
        this.timeout = timeout;
        this.onCutOff = onCutOff;
        try {
            // macOS resets the connections of a burst beyond the backlog, which by default is 50.
            socket.bind(address, 2 * MAX_CONNECTIONS);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        Thread.ofPlatform().name("status-page").daemon().start(this::accept);
    }

    int port() {
        return socket.getLocalPort();
    }

    @Override
    public void close() {
        closeQuietly(socket);
        synchronized (connections) {
            List.copyOf(connections.keySet()).forEach(this::end);
        }
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                admit(socket.accept());
            } catch (IOException e) {
                LOG.debug("the status page could not accept a connection: {}", e.getMessage());
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    private void admit(Socket client) {
        Thread serving = Thread.ofVirtual().unstarted(() -> serve(client));
        synchronized (connections) {
            if (connections.size() >= MAX_CONNECTIONS) {
                cutOff(connections.firstEntry().getKey());
            }
            connections.put(client, serving);
            serving.start();
        }
    }

    private void serve(Socket client) {
        Thread deadline = Thread.startVirtualThread(() -> cutOffLater(client));
        try {
            Matcher request = REQUEST.matcher(head(new BufferedInputStream(client.getInputStream())));
            if (request.lookingAt()) {
                boolean hasBody = !request.group(1).equals("HEAD");
                pages.answer(request.group(2), (status, type, body) -> send(client, status, type, body, hasBody));
            } else {
                send(client, "400 Bad Request", "text/plain", "this port speaks HTTP; try /metrics or /health\n", true);
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("a client of the status page has gone: {}", e.getMessage());
        } finally {
            deadline.interrupt();
            end(client);
        }
    }

    /// Reads the request line and headers, up to the empty line.
    private String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        int lineLength = 0;
        for (int next = in.read(); next >= 0; next = in.read()) {
            head.append((char) next);
            if (next == '\n' && lineLength == 0) {
                return head.toString();
            }
            if (head.length() > MAX_REQUEST_BYTES) {
                onCutOff.run();
                return "";
            }
            lineLength = next == '\n' ? 0 : lineLength + (next == '\r' ? 0 : 1);
        }
        throw new EOFException("the request has no end");
    }

    private static void send(Socket client, String status, String type, String body, boolean hasBody)
            throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        var out = new BufferedOutputStream(client.getOutputStream());
        out.write("HTTP/1.1 %s\r\nContent-Type: %s\r\nContent-Length: %s\r\nConnection: close\r\n\r\n"
                .formatted(status, type, bytes.length)
                .getBytes(UTF_8));
        out.write(bytes, 0, hasBody ? bytes.length : 0);
        out.flush();
    }

    private void cutOffLater(Socket client) {
        try {
            Thread.sleep(timeout);
            cutOff(client);
        } catch (InterruptedException _) {
            // The request finished before the timeout.
        }
    }

    private void cutOff(Socket client) {
        onCutOff.run();
        end(client);
    }

    private void end(Socket client) {
        closeQuietly(client);
        synchronized (connections) {
            Thread serving = connections.remove(client);
            if (serving != null) {
                serving.interrupt();
            }
        }
    }

    private static void closeQuietly(Closeable closeable) {
        try {
            closeable.close();
        } catch (IOException e) {
            LOG.debug("a socket of the status page did not close well: {}", e.getMessage());
        }
    }
}
