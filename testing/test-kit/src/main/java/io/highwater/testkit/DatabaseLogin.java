package io.highwater.testkit;

import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;

/// What the relay needs to open a replication connection, which no pool can lend.
record DatabaseLogin(String jdbcUrl, String user, String password) {
    static DatabaseLogin of(DataSource dataSource) {
        try (var connection = dataSource.getConnection()) {
            var database = connection.getMetaData();
            return new DatabaseLogin(database.getURL(), database.getUserName(), password(dataSource));
        } catch (SQLException failed) {
            throw new IllegalStateException("The data source has no connection: " + failed.getMessage(), failed);
        }
    }

    /// JDBC has no way to ask for it. Empty if none is found: the URL may have it, or the server need none.
    private static String password(Object dataSource) {
        try {
            return Objects.toString(get(dataSource, "getPassword"), "");
        } catch (ReflectiveOperationException _) {
            try {
                // Spring's delegating data sources.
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
