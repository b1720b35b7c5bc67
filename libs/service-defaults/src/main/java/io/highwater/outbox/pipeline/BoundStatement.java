package io.highwater.outbox.pipeline;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/// One execution of a prepared statement.
///
/// @param parameters the calls that have set them, from the first to the last
record BoundStatement(String sql, List<Call> parameters) {
    /// Sets the parameters in a statement where others come before them.
    ///
    /// @return how many parameters are set then
    int bind(PreparedStatement joined, int before) throws SQLException {
        var number = before;
        for (var parameter : parameters) {
            parameter.withFirst(++number).on(joined);
        }
        return number;
    }
}
