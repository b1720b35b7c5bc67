package io.highwater.testkit;

import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;

/// The URL and credentials for the relay's replication connection, which a connection pool cannot provide.
record DatabaseLogin(String jdbcUrl, String user, String password) {
    static DatabaseLogin of(DataSource dataSource) {
        try (var connection = dataSource.getConnection()) {
            var database = connection.getMetaData();
            return new DatabaseLogin(database.getURL(), database.getUserName(), password(dataSource));
        } catch (SQLException failed) {
            throw new IllegalStateException("The data source has no connection: " + failed.getMessage(), failed);
        }
    }

    /// Reads the password by reflection, because JDBC has no getter. Returns an empty string if none is found: the
    /// URL may contain it, or the server may need none.
    private static String password(Object dataSource) {
        try {
            return Objects.toString(get(dataSource, "getPassword"), "");
        } catch (ReflectiveOperationException _) {
            try {
                // Unwraps Spring's delegating data sources.
                return password(get(dataSource, "getTargetDataSource"));
            } catch (ReflectiveOperationException _) {
                return "";
            }
        }
    }

    private static Object get(Object bean, String getter) throws ReflectiveOperationException {
        return bean.getClass().getMethod(getter).invoke(bean);
    }
}
