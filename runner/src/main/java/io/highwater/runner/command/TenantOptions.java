package io.highwater.runner.command;

import io.highwater.runner.tenant.TenantChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The user and limit options of `tenant create` and `tenant update`.
final class TenantOptions {
    private static final String NO_LIMIT = "none";

    @Option(
            names = "--admin",
            paramLabel = "USER",
            converter = UserName.class,
            description = "Adds a user that may do everything within the tenant, and manages its ACLs. Repeatable.")
    private List<String> admins = new ArrayList<>();

    @Option(
            names = "--user",
            paramLabel = "USER",
            converter = UserName.class,
            description = "Adds a user that may do what the tenant's ACLs allow. Repeatable.")
    private List<String> users = new ArrayList<>();

    @Option(
            names = "--new-passwords",
            description = "Gives these users new passwords for SCRAM-SHA-512, and prints them once.")
    private boolean newPasswords;

    private final Map<String, String> properties = new HashMap<>();

    /// Validates a user name, and strips the `User:` prefix that Apache Kafka's tools use.
    static final class UserName implements ITypeConverter<String> {
        private static final int MAX_LENGTH = 480;

        @Override
        public String convert(String text) {
            String name = text.replaceFirst("^User:", "");
            if (name.isBlank() || name.length() > MAX_LENGTH) {
                throw new TypeConversionException("the name of a user has 1 to %s characters".formatted(MAX_LENGTH));
            }
            return name;
        }
    }

    @Option(names = "--max-partitions", paramLabel = "N|none", description = "Partitions of all its topics.")
    void maxPartitions(String value) {
        limit("max.partitions", value);
    }

    @Option(names = "--max-stored-bytes", paramLabel = "N|none", description = "Bytes of its replicas on each broker.")
    void maxStoredBytes(String value) {
        limit("max.stored.bytes", value);
    }

    @Option(names = "--max-connections", paramLabel = "N|none", description = "Connections to each broker.")
    void maxConnections(String value) {
        limit("max.connections", value);
    }

    @Option(
            names = "--producer-byte-rate",
            paramLabel = "N|none",
            description = "Bytes a second that it may write to each broker.")
    void producerByteRate(String value) {
        limit("producer.byte.rate", value);
    }

    @Option(
            names = "--consumer-byte-rate",
            paramLabel = "N|none",
            description = "Bytes a second that it may read from each broker.")
    void consumerByteRate(String value) {
        limit("consumer.byte.rate", value);
    }

    @Option(
            names = "--memory-percentage",
            paramLabel = "N|none",
            description = "Its share of a broker's tables of groups, transactions, sessions, ACLs and settings.")
    void memoryPercentage(String value) {
        limit("memory.percentage", value);
    }

    private void limit(String key, String value) {
        if (value.isEmpty()) {
            throw new TypeConversionException("a number or 'none' is needed");
        }
        properties.put(key, value.equals(NO_LIMIT) ? "" : value);
    }

    TenantChanges changes(List<String> removed) {
        return new TenantChanges(admins, users, removed, properties);
    }

    boolean wantsNewPasswords() {
        return newPasswords;
    }
}
