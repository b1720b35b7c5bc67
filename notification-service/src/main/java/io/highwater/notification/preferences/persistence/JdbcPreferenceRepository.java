package io.highwater.notification.preferences.persistence;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.preferences.Choices;
import io.highwater.notification.preferences.Contact;
import io.highwater.notification.preferences.PreferenceRepository;
import io.highwater.notification.preferences.Preferences;
import io.highwater.notification.preferences.QuietHours;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores a versioned row for each user, and one for each user and channel.
@Repository
class JdbcPreferenceRepository implements PreferenceRepository {
    private final JdbcClient jdbc;

    JdbcPreferenceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Uses a single statement, so that the version and the contacts are consistent.
    @Override
    public Optional<Preferences> find(String userId) {
        var contacts = new EnumMap<Channel, Contact>(Channel.class);
        var rows = jdbc.sql("""
            SELECT p.*, c.channel, c.enabled, c.address
            FROM preference p LEFT JOIN contact c USING (user_id) WHERE user_id = :userId\
            """)
                .param("userId", userId)
                .query((row, _) -> {
                    var channel = row.getString("channel");
                    if (channel != null) {
                        contacts.put(
                                Channel.valueOf(channel),
                                new Contact(row.getBoolean("enabled"), row.getString("address")));
                    }
                    return new Row(row);
                })
                .list();
        return rows.stream().findFirst().map(row -> row.preferences(contacts));
    }

    @Override
    @Transactional
    public Preferences save(String userId, Choices choices) {
        var quiet = Optional.ofNullable(choices.quietHours());
        long version = jdbc.sql("""
            INSERT INTO preference
                (user_id, version, channel_order, opt_out, quiet_from, quiet_until, time_zone, language)
            VALUES (:userId, 1, string_to_array(:order, ','), string_to_array(:optOut, ','), :from, :until, :zone,
                :language)
            ON CONFLICT (user_id) DO UPDATE SET version = preference.version + 1,
                channel_order = excluded.channel_order, opt_out = excluded.opt_out,
                quiet_from = excluded.quiet_from, quiet_until = excluded.quiet_until,
                time_zone = excluded.time_zone, language = excluded.language
            RETURNING version\
            """)
                .param("userId", userId)
                .param(
                        "order",
                        String.join(
                                ",",
                                choices.channelOrder().stream().map(Enum::name).toList()))
                .param("optOut", String.join(",", choices.optOut()))
                .param("from", quiet.map(QuietHours::from).orElse(null), java.sql.Types.TIME)
                .param("until", quiet.map(QuietHours::until).orElse(null), java.sql.Types.TIME)
                .param("zone", quiet.map(hours -> hours.zone().getId()).orElse(null), java.sql.Types.VARCHAR)
                .param("language", choices.language())
                .query(Long.class)
                .single();
        jdbc.sql("DELETE FROM contact WHERE user_id = :userId")
                .param("userId", userId)
                .update();
        choices.contacts().forEach((channel, contact) -> insert(userId, channel, contact));
        return new Preferences(userId, version, choices);
    }

    @Override
    @Transactional
    public Preferences erase(String userId, Instant now) {
        jdbc.sql("SELECT pg_advisory_xact_lock(erasure_lock(:userId))")
                .param("userId", userId)
                .query()
                .singleRow();
        var none = save(userId, Choices.of(Map.of()));
        jdbc.sql("UPDATE preference SET erased_at = greatest(erased_at, :now) WHERE user_id = :userId")
                .param("userId", userId)
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update();
        return none;
    }

    private void insert(String userId, Channel channel, Contact contact) {
        jdbc.sql("INSERT INTO contact (user_id, channel, enabled, address) VALUES (:userId, :channel, :enabled,"
                        + " :address)")
                .param("userId", userId)
                .param("channel", channel.name())
                .param("enabled", contact.enabled())
                .param("address", contact.address())
                .update();
    }

    private record Row(
            String userId,
            long version,
            List<Channel> channelOrder,
            Set<String> optOut,
            @Nullable QuietHours quietHours,
            String language) {
        Row(ResultSet row) throws SQLException {
            this(
                    row.getString("user_id"),
                    row.getLong("version"),
                    texts(row, "channel_order").stream().map(Channel::valueOf).toList(),
                    Set.copyOf(texts(row, "opt_out")),
                    quietHours(row),
                    row.getString("language"));
        }

        Preferences preferences(Map<Channel, Contact> contacts) {
            return new Preferences(userId, version, new Choices(contacts, channelOrder, optOut, quietHours, language));
        }

        private static List<String> texts(ResultSet row, String column) throws SQLException {
            return Arrays.asList((String[]) row.getArray(column).getArray());
        }

        private static @Nullable QuietHours quietHours(ResultSet row) throws SQLException {
            var zone = row.getString("time_zone");
            return zone == null
                    ? null
                    : new QuietHours(
                            row.getObject("quiet_from", LocalTime.class),
                            row.getObject("quiet_until", LocalTime.class),
                            ZoneId.of(zone));
        }
    }
}
