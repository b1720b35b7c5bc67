package io.highwater.insights.query;

import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;

/// The committed state of one partition on this instance.
///
/// @param isStandby whether a standby replica is read, which may lag behind
record LocalPartition(KafkaStreams streams, int number, boolean isStandby) {
    <V> ReadOnlyKeyValueStore<String, V> table(String name) {
        return store(name, QueryableStoreTypes.<String, V>keyValueStore());
    }

    <V> ReadOnlyWindowStore<String, V> windows(String name) {
        return store(name, QueryableStoreTypes.<String, V>windowStore());
    }

    private <S> S store(String name, QueryableStoreType<S> type) {
        var parameters = StoreQueryParameters.fromNameAndType(name, type).withPartition(number);
        return streams.store(isStandby ? parameters.enableStaleStores() : parameters);
    }
}
