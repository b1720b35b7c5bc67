package io.highwater.broker.core.controller.security;

import io.highwater.broker.protocol.metadata.AccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.DelegationTokenRecord;
import io.highwater.broker.protocol.metadata.RemoveAccessControlEntryRecord;
import io.highwater.broker.protocol.metadata.RemoveDelegationTokenRecord;
import io.highwater.broker.protocol.metadata.RemoveUserScramCredentialRecord;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import io.highwater.broker.protocol.wire.ApiMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The ACLs, SCRAM credentials and delegation tokens in the metadata. Immutable; callers must not modify the records.
///
/// @param tokens the delegation tokens by token id
public record SecurityImage(
        Acls acls, Map<ScramUser, UserScramCredentialRecord> credentials, Map<String, DelegationTokenRecord> tokens) {
    public static final SecurityImage EMPTY = new SecurityImage(Acls.NONE, Map.of(), Map.of());

    /// @param mechanism 1 for SCRAM-SHA-256, 2 for SCRAM-SHA-512
    public record ScramUser(String name, byte mechanism) {}

    /// Returns an image with these records applied.
    public SecurityImage with(List<ApiMessage> records) {
        if (records.isEmpty()) {
            return this;
        }
        var rules = new LinkedHashMap<>(acls.byId());
        var users = new LinkedHashMap<>(credentials);
        var issued = new LinkedHashMap<>(tokens);
        for (ApiMessage record : records) {
            switch (record) {
                case AccessControlEntryRecord entry -> rules.put(entry.id(), Acl.of(entry));
                case RemoveAccessControlEntryRecord entry -> rules.remove(entry.id());
                case UserScramCredentialRecord user -> users.put(new ScramUser(user.name(), user.mechanism()), user);
                case RemoveUserScramCredentialRecord user -> users.remove(new ScramUser(user.name(), user.mechanism()));
                case DelegationTokenRecord token -> issued.put(token.tokenId(), token);
                case RemoveDelegationTokenRecord token -> issued.remove(token.tokenId());
                default ->
                    throw new IllegalArgumentException("record %s is not about users".formatted(record.apiKey()));
            }
        }
        return new SecurityImage(
                new Acls(rules), Collections.unmodifiableMap(users), Collections.unmodifiableMap(issued));
    }

    /// Returns the minimal list of records that rebuilds this image.
    public List<ApiMessage> records() {
        var records = new ArrayList<ApiMessage>();
        acls.byId().forEach((id, acl) -> records.add(acl.record(id)));
        records.addAll(credentials.values());
        records.addAll(tokens.values());
        return records;
    }

    /// Returns only counts, never the secret keys.
    @Override
    public String toString() {
        return "%s ACLs, %s credentials, %s tokens".formatted(acls.byId().size(), credentials.size(), tokens.size());
    }
}
