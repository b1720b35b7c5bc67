package io.highwater.broker.server.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class S3StoreIT extends ObjectStoreContract {
    private static final AtomicInteger TESTS = new AtomicInteger();

    @AutoClose
    private static Minio minio;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        minio = new Minio(directory);
    }

    @Override
    ObjectStore open() {
        return minio.store("/Köln & Co +1%~/" + TESTS.incrementAndGet());
    }
}
