package io.highwater.broker.server.store;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/// An object store on Amazon S3, or a compatible store with conditional writes, through the AWS SDK. A segment is below
/// the 5 GB limit of a single PUT, so there are no multipart uploads.
public final class S3Store implements ObjectStore {
    private static final Duration IDLE_LIMIT = Duration.ofSeconds(20);

    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/.+");

    /// Matches a missing object. Any other 404 means a missing bucket, or a server that is not the store.
    private static final Predicate<S3Exception> MISSING =
            refusal -> S3Errors.code(refusal).equals("NoSuchKey");

    private final S3Bucket bucket;
    private final S3Client client;
    private final S3Errors errors;
    private final Duration idleLimit;
    private final Set<Transfer> transfers = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /// Creates the store without sending a request. Closing it also closes the credentials.
    ///
    /// @throws StoreException if the SDK cannot use its environment variables or configuration files
    public S3Store(S3Bucket bucket, S3Credentials credentials) {
        this(bucket, credentials, IDLE_LIMIT);
    }

    S3Store(S3Bucket bucket, S3Credentials credentials, Duration idleLimit) {
        this.bucket = bucket;
        this.errors = new S3Errors(bucket, credentials);
        this.idleLimit = idleLimit;
        try {
            this.client = S3Clients.create(bucket, credentials);
        } catch (RuntimeException e) {
            throw StoreException.quoting(
                    "the AWS SDK cannot start",
                    String.valueOf(e.getMessage()),
                    "correct the AWS_ variables or the files in ~/.aws");
        }
    }

    @Override
    public Optional<Stored> get(String key) {
        return call(MISSING, _ -> client.getObjectAsBytes(request(key).build()))
                .map(found -> new Stored(
                        found.asByteArrayUnsafe(), version(found.response().eTag())));
    }

    @Override
    public boolean read(String key, long position, int length, Sink sink) {
        GetObjectRequest range = request(key)
                .range("bytes=" + position + "-" + (position + length - 1))
                .build();
        return call(
                        MISSING.or(refusal -> refusal.statusCode() == 416),
                        transfer -> client.getObject(range, into(transfer.guard(sink), position, length)))
                .orElse(false);
    }

    private ResponseTransformer<GetObjectResponse, Boolean> into(Sink sink, long position, int length) {
        return (head, body) -> {
            // HTTP allows a 200 instead of a 206 if the range covers the whole object.
            boolean isRange = head.sdkHttpResponse().statusCode() == S3HttpClient.PARTIAL_CONTENT;
            boolean isWhole = (isRange || position == 0) && copy(head, body, length, sink) == length;
            if (!isRange && !isWhole) {
                throw unexpected("without the range that was asked for");
            }
            return isWhole;
        };
    }

    private GetObjectRequest.Builder request(String key) {
        return GetObjectRequest.builder().bucket(bucket.name()).key(bucket.prefix() + key);
    }

    /// Copies a body to the sink. A truncated one is requested again, so that it is not mistaken for corruption.
    private long copy(GetObjectResponse head, InputStream body, int maxBytes, Sink sink) {
        var piece = new byte[Math.min(maxBytes, Transfer.PIECE_BYTES)];
        long position = 0;
        try {
            for (int count; (count = body.readNBytes(piece, 0, piece.length)) > 0; position += count) {
                if (position + count > maxBytes) {
                    throw unexpected("with more than %s bytes".formatted(maxBytes));
                }
                sink.write(count == piece.length ? piece : Arrays.copyOf(piece, count), position);
            }
        } catch (IOException e) {
            throw RetryableException.create(S3HttpClient.BROKE_OFF, e);
        }
        if (position < announcedBytes(head, maxBytes)) {
            throw RetryableException.create(S3HttpClient.BROKE_OFF);
        }
        return position;
    }

    /// Returns the length that the store declares. Without one, the whole requested range is expected.
    private static long announcedBytes(GetObjectResponse head, int askedBytes) {
        Matcher range = RANGE.matcher(Objects.toString(head.contentRange(), ""));
        return range.matches()
                ? Long.parseLong(range.group(2)) - Long.parseLong(range.group(1)) + 1
                : Objects.requireNonNullElse(head.contentLength(), (long) askedBytes);
    }

    @Override
    public void put(String key, Content content) {
        var _ = put(key, content, PutObjectRequest.builder(), _ -> false);
    }

    @Override
    public Optional<String> replace(String key, String version, byte[] content) {
        var condition = version.equals(ABSENT)
                ? PutObjectRequest.builder().ifNoneMatch("*")
                : PutObjectRequest.builder().ifMatch(version);
        // MinIO silently closes the connection after a 412, so it must not be pooled for a later write.
        condition.overrideConfiguration(request -> request.putHeader("Connection", "close"));
        return put(key, Content.of(content), condition, MISSING.or(refusal -> refusal.statusCode() == 412))
                .map(written -> version(written.eTag()));
    }

    private Optional<PutObjectResponse> put(
            String key, Content content, PutObjectRequest.Builder condition, Predicate<S3Exception> isExpected) {
        PutObjectRequest request = condition
                .bucket(bucket.name())
                .key(bucket.prefix() + key)
                .contentMD5(Digests.md5Base64(content))
                .build();
        return call(
                isExpected,
                transfer -> client.putObject(
                        request,
                        RequestBody.fromContentProvider(
                                () -> transfer.guard(content.bytes().get()),
                                content.size(),
                                "application/octet-stream")));
    }

    @Override
    public List<String> list(String folder, int limit, Predicate<String> wanted) {
        return list(folder, null, limit, wanted);
    }

    @Override
    public List<String> folders(String folder) {
        return list(folder, "/", Integer.MAX_VALUE, key -> key.endsWith("/") && !key.equals(folder));
    }

    /// Lists keys page by page. An empty page is not necessarily the last.
    private List<String> list(String folder, @Nullable String delimiter, int limit, Predicate<String> wanted) {
        var request = ListObjectsV2Request.builder()
                .bucket(bucket.name())
                .prefix(bucket.prefix() + folder)
                .delimiter(delimiter);
        var keys = new ArrayList<String>();
        String token;
        do {
            ListObjectsV2Response page =
                    call(_ -> false, _ -> client.listObjectsV2(request.build())).orElseThrow();
            Stream.concat(
                            page.contents().stream().map(S3Object::key),
                            page.commonPrefixes().stream().map(CommonPrefix::prefix))
                    .map(key -> key.substring(bucket.prefix().length()))
                    .filter(wanted)
                    .limit((long) limit - keys.size())
                    .forEach(keys::add);
            token = page.nextContinuationToken();
            request.continuationToken(token);
        } while (token != null && !token.isEmpty() && keys.size() < limit);
        return keys;
    }

    @Override
    public void delete(String key) {
        var _ = call(
                MISSING,
                _ -> client.deleteObject(
                        request -> request.bucket(bucket.name()).key(bucket.prefix() + key)));
    }

    /// Runs an SDK call; empty if it fails with an error that matches `isExpected`.
    private <T> Optional<T> call(Predicate<S3Exception> isExpected, Function<Transfer, T> work) {
        var transfer = new Transfer();
        transfers.add(transfer);
        try {
            if (closed) {
                transfer.cancel();
            }
            return Optional.of(transfer.run(() -> work.apply(transfer), idleLimit));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof S3Exception refusal && isExpected.test(refusal)) {
                return Optional.empty();
            }
            throw errors.explain(e);
        } catch (TimeoutException _) {
            throw errors.silence(idleLimit, transfer.hasTraffic());
        } finally {
            transfers.remove(transfer);
        }
    }

    private String version(@Nullable String eTag) {
        if (eTag == null) {
            throw unexpected("without an ETag");
        }
        return eTag;
    }

    private StoreException unexpected(String how) {
        return new StoreException("%s answers %s; %s".formatted(bucket, how, S3Errors.CHECK_ENDPOINT));
    }

    @Override
    public void close() {
        closed = true;
        transfers.forEach(Transfer::cancel);
        client.close();
    }

    @Override
    public String toString() {
        return bucket.toString();
    }
}
