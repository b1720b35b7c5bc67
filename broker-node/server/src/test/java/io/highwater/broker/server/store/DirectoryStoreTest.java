package io.highwater.broker.server.store;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStoreTest extends ObjectStoreContract {
    @TempDir
    Path directory;

    @Override
    ObjectStore open() {
        return new DirectoryStore(directory.resolve("not yet there"));
    }
}
