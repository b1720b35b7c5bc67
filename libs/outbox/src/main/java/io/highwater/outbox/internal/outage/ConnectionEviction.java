package io.highwater.outbox.internal.outage;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;

/// Makes the pool evict connections to a server that became read-only in a failover, so that new connections reach the
/// new primary. Otherwise the old ones would be used until they expire, after half an hour.
public final class ConnectionEviction implements SQLExceptionOverride {
    @java.lang.Override
    public Override adjudicate(SQLException thrown) {
        return Failure.READ_ONLY.equals(thrown.getSQLState()) ? Override.MUST_EVICT : Override.CONTINUE_EVICT;
    }
}
