package io.highwater.broker.server.store;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One HTTP request and its answer. It may take as long as bytes move: a fixed time would be too short for a segment
/// on a slow line, or too long for a store that hangs.
final class S3Exchange {
    static final int PARTIAL_CONTENT = 206;

    private static final long CHECK_MS = 100;

    /// Several times the largest manifest. Anything larger is not ours, and must not fill the heap.
    private static final int MAX_BODY_BYTES = 24 * 1024 * 1024;

    private final ObjectStore.Sink sink;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();

    /// @param body       empty when it went to the sink
    /// @param downloaded how many bytes it had
    @SuppressWarnings("ArrayRecordComponent") // handed over, never compared
    record Answer(int status, HttpHeaders headers, byte[] body, long downloaded) {
        private static final Pattern CODE = Pattern.compile("<Code>(\\w{1,64})</Code>");

        /// S3's name of the error, or nothing. The rest of an error may repeat the access key, and is never shown.
        String code() {
            Matcher found = CODE.matcher(status < 300 ? "" : new String(body, StandardCharsets.UTF_8));
            return found.find() ? found.group(1) : "";
        }
    }

    /// @param sink takes the body of an answer with [#PARTIAL_CONTENT]
    S3Exchange(ObjectStore.Sink sink) {
        this.sink = sink;
    }

    HttpRequest.BodyPublisher publisher(ObjectStore.Content content) {
        return content.size() == 0
                ? BodyPublishers.noBody()
                : BodyPublishers.fromPublisher(
                        BodyPublishers.ofInputStream(
                                () -> counted(content.bytes().get())),
                        content.size());
    }

    private InputStream counted(InputStream bytes) {
        return new FilterInputStream(bytes) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                sent.addAndGet(length);
                return super.read(target, offset, length);
            }
        };
    }

    /// @param patience how long no byte may move
    /// @throws IOException when there was no whole answer
    Answer run(HttpClient client, HttpRequest request, Duration patience, BooleanSupplier isClosed)
            throws IOException, InterruptedException {
        var answer = client.sendAsync(
                request,
                head -> BodySubscribers.ofByteArrayConsumer(
                        piece -> piece.ifPresent(bytes -> take(head.statusCode(), bytes))));
        try {
            long silentMs = 0;
            while (silentMs < patience.toMillis() && !isClosed.getAsBoolean()) {
                long moved = sent.get() + received.get();
                try {
                    HttpResponse<Void> whole = answer.get(CHECK_MS, TimeUnit.MILLISECONDS);
                    return new Answer(whole.statusCode(), whole.headers(), body.toByteArray(), received.get());
                } catch (TimeoutException _) {
                    silentMs = sent.get() + received.get() == moved ? silentMs + CHECK_MS : 0;
                }
            }
            throw new HttpTimeoutException("silent for %s s".formatted(patience.toSeconds()));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException ofSinkOrContent) {
                throw ofSinkOrContent;
            }
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } finally {
            answer.cancel(true);
        }
    }

    private void take(int status, byte[] piece) {
        long position = received.getAndAdd(piece.length);
        if (status == PARTIAL_CONTENT) {
            sink.write(piece, position);
        } else if (position < MAX_BODY_BYTES) {
            body.writeBytes(piece);
        } else {
            throw new StoreException("an answer has more than %s bytes".formatted(MAX_BODY_BYTES));
        }
    }
}
