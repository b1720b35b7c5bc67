package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.metadata.ClientQuotaRecord;
import java.util.ArrayList;
import java.util.List;

/// The entity that a quota applies to: a user, a client id, both together, or an IP address. Each part is either a name
/// or the default for all that have no quota of their own.
public record QuotaEntity(Name user, Name clientId, Name ip) {
    static final String USER = "user";
    static final String CLIENT_ID = "client-id";
    public static final String IP = "ip";

    /// The name in one part of an entity: absent, default or exact.
    public sealed interface Name {
        /// The entity does not have this part.
        enum Absent implements Name {
            ABSENT
        }

        /// The default, which matches all clients without a quota of their own.
        enum Default implements Name {
            DEFAULT
        }

        /// One specific user, client id or IP address.
        record Exact(String name) implements Name {}
    }

    /// One part of the entity: an entity type and a name.
    public record Part(String type, Name name) {
        public ClientQuotaRecord.EntityData toRecordData() {
            return new ClientQuotaRecord.EntityData()
                    .entityType(type)
                    .entityName(name instanceof Name.Exact(var exact) ? exact : null);
        }
    }

    public static QuotaEntity client(Name user, Name clientId) {
        return new QuotaEntity(user, clientId, Name.Absent.ABSENT);
    }

    static QuotaEntity address(Name ip) {
        return new QuotaEntity(Name.Absent.ABSENT, Name.Absent.ABSENT, ip);
    }

    /// Returns a copy with the given part set, or this entity if the type is unknown.
    public QuotaEntity with(String type, Name name) {
        return switch (type) {
            case USER -> new QuotaEntity(name, clientId, ip);
            case CLIENT_ID -> new QuotaEntity(user, name, ip);
            case IP -> new QuotaEntity(user, clientId, name);
            default -> this;
        };
    }

    public static boolean isType(String type) {
        return type.equals(USER) || type.equals(CLIENT_ID) || type.equals(IP);
    }

    /// Returns the name for an entity type, or [Name.Absent] if there is none.
    public Name part(String type) {
        return switch (type) {
            case USER -> user;
            case CLIENT_ID -> clientId;
            case IP -> ip;
            default -> Name.Absent.ABSENT;
        };
    }

    /// Returns the parts that are present, in the order user, client id, IP address.
    public List<Part> parts() {
        var parts = new ArrayList<Part>(3);
        for (var type : List.of(USER, CLIENT_ID, IP)) {
            if (!(part(type) instanceof Name.Absent)) {
                parts.add(new Part(type, part(type)));
            }
        }
        return parts;
    }

    /// Formats the entity for error messages, with the entity types that clients use.
    @Override
    public String toString() {
        var text = new StringBuilder();
        for (var part : parts()) {
            text.append(text.isEmpty() ? "" : ", ").append(part.type());
            text.append(part.name() instanceof Name.Exact(var name) ? " '" + name + "'" : " <default>");
        }
        return text.toString();
    }
}
