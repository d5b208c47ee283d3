package io.clusterwire.examples.store;

import java.io.IOException;
import java.nio.file.Path;

class SqliteDatabaseTest extends DatabaseContract {
    @Override
    Database open(Path folder) throws IOException {
        return new DataFolder(folder).open();
    }
}
