package io.highwater.outbox.internal.testing;

import io.highwater.outbox.internal.schema.SchemaSettings;
import io.highwater.outbox.internal.schema.Tables;
import java.sql.DatabaseMetaData;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.jdbc.support.MetaDataAccessException;

/// Detects which database an application's test uses.
public final class TestDatabases {
    private TestDatabases() {}

    /// Returns whether the database is known not to be PostgreSQL. In the mode `none` it may not be running, so
    /// this connects only if the URL or an embedded database on the class path suggests another product.
    public static boolean isOtherThanPostgres(DataSource database, SchemaSettings.Mode mode) {
        try {
            var url = urlOf(database);
            var suggestsOther = url.isEmpty()
                    ? EmbeddedDatabaseConnection.get(null) != EmbeddedDatabaseConnection.NONE
                    : !url.contains(":postgresql:");
            return (suggestsOther || mode != SchemaSettings.Mode.NONE)
                    && !"PostgreSQL"
                            .equals(JdbcUtils.extractDatabaseMetaData(
                                    database, DatabaseMetaData::getDatabaseProductName));
        } catch (MetaDataAccessException | RuntimeException unreachable) {
            return false;
        }
    }

    /// Checks for the outbox table. On PostgreSQL it avoids a failing statement, which would abort the transaction.
    public static boolean hasOutboxTable(DataSource database, Tables tables, boolean isPostgres) {
        var jdbc = JdbcClient.create(database);
        try {
            if (isPostgres) {
                return jdbc.sql(tables.in("SELECT to_regclass('outbox_event') IS NOT NULL"))
                        .query(Boolean.class)
                        .single();
            }
            jdbc.sql(tables.in("SELECT id FROM outbox_event WHERE 1 = 0"))
                    .query()
                    .listOfRows();
            return true;
        } catch (DataAccessException missing) {
            return false;
        }
    }

    /// Returns the JDBC URL, or an empty string if the data source does not expose it, as with a proxy.
    private static String urlOf(DataSource database) {
        var bean = new BeanWrapperImpl(database);
        return Stream.of("jdbcUrl", "url")
                .filter(bean::isReadableProperty)
                .map(property -> Objects.toString(bean.getPropertyValue(property), ""))
                .findFirst()
                .orElse("");
    }
}
