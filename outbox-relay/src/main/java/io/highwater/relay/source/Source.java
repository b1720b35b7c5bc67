package io.highwater.relay.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.platform.internal.LocalPasswords;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/// A database whose outbox is relayed.
///
/// @param name the name used in the endpoint, metrics, logs and the offset file's name
/// @param driverProperties additional JDBC driver properties, such as `sslmode`
/// @param slot the replication slot; a second relay for the same slot waits
/// @param table the outbox table, or its root if partitioned; see [Table#find]
public record Source(
        String name,
        String host,
        int port,
        String database,
        String user,
        String password,
        Map<String, String> driverProperties,
        String slot,
        String publication,
        String table) {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,62}");
    private static final Pattern SLOT = Pattern.compile("[a-z0-9_]{1,63}");

    public Source {
        driverProperties = Map.copyOf(driverProperties);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "highwater.relay.sources: a name is made of a-z, 0-9, _ and - (63 at most), but there is '%s'"
                            .formatted(name));
        }
        if (!SLOT.matcher(slot).matches()) {
            throw new IllegalArgumentException(
                    "highwater.relay.sources.%s.slot: PostgreSQL allows a-z, 0-9 and _ (63 at most), not '%s'"
                            .formatted(name, slot));
        }
    }

    /// Returns a copy with the JDBC URL's host, port, database and parameters, and its user and password if given.
    Source at(String url) {
        var login = new Properties();
        login.setProperty("user", user);
        login.setProperty("password", password);
        var parsed = url.matches("jdbc:postgresql://[^/,@]+/[^?]+(\\?.*)?") ? Driver.parseURL(url, login) : null;
        if (parsed == null) {
            // The message omits the URL, which may contain a password.
            throw new IllegalArgumentException(
                    "highwater.relay.sources.%s.url must be jdbc:postgresql://host:port/database, with one host"
                            .formatted(name));
        }
        var others = new HashMap<String, String>();
        parsed.stringPropertyNames().forEach(key -> others.put(key, parsed.getProperty(key)));
        others.keySet().removeAll(Set.of("PGHOST", "PGPORT", "PGDBNAME", "user", "password"));
        return new Source(
                name,
                parsed.getProperty("PGHOST"),
                Integer.parseInt(parsed.getProperty("PGPORT")),
                parsed.getProperty("PGDBNAME"),
                parsed.getProperty("user"),
                parsed.getProperty("password"),
                others,
                slot,
                publication,
                table);
    }

    /// Returns a copy that has a password: if none is set, that of a local platform at this address, or else `relay`.
    Source withDefaultPassword() {
        var used = password.isEmpty()
                ? LocalPasswords.find()
                        .ofPostgres(host, Integer.toString(port), user)
                        .orElse("relay")
                : password;
        return new Source(name, host, port, database, user, used, driverProperties, slot, publication, table);
    }

    /// Returns the database's JDBC URL, without parameters.
    public String jdbcUrl() {
        return "jdbc:postgresql://%s:%s/%s".formatted(host, port, URLEncoder.encode(database, UTF_8));
    }

    /// Omits the password, to keep it out of logs.
    @Override
    public String toString() {
        return "%s (%s, slot %s)".formatted(name, jdbcUrl(), slot);
    }
}
