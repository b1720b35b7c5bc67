package io.highwater.insights.projection;

import java.util.Map;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.WriteBufferManager;

/// Makes all RocksDB stores share one memory budget. By default, each store may use 100 MiB per partition.
public final class BoundedMemoryRocksDbConfig implements RocksDBConfigSetter {
    private static final long KIB = 1024;
    private static final long MIB = 1024 * KIB;
    private static final LRUCache CACHE = new LRUCache(40 * MIB, 0);
    private static final WriteBufferManager WRITES = new WriteBufferManager(24 * MIB, CACHE);

    @Override
    public void setConfig(String store, Options options, Map<String, Object> settings) {
        var tables = (BlockBasedTableConfig) options.tableFormatConfig();
        options.setTableFormatConfig(tables.setBlockCache(CACHE).setCacheIndexAndFilterBlocks(true));
        options.setWriteBufferManager(WRITES);
        options.setWriteBufferSize(MIB);
        options.setArenaBlockSize(32 * KIB);
        // Otherwise each store preallocates 4 MiB of disk, and keeps the info logs of a thousand starts.
        options.setAllowFAllocate(false);
        options.setKeepLogFileNum(2);
    }

    /// Closes nothing, because the shared cache and write buffer manager live as long as the process.
    @Override
    public void close(String store, Options options) {}
}
