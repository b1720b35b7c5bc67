package io.highwater.testing.sql;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.ExecutionInfo;
import net.ttddyy.dsproxy.QueryInfo;
import net.ttddyy.dsproxy.listener.NoOpQueryExecutionListener;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;

/// Auto-configuration that records the SQL statements that test code sends. A JDBC batch counts as one statement.
///
/// Thread-safety: each thread has its own recording, which the threads that it starts share.
@AutoConfiguration
public class Statements implements BeanPostProcessor {
    private static final ThreadLocal<@Nullable List<String>> RECORD = new InheritableThreadLocal<>();

    /// Runs `work`, and returns the statements that it sent, in order.
    public static List<String> of(Runnable work) {
        var record = new CopyOnWriteArrayList<String>();
        RECORD.set(record);
        try {
            work.run();
        } finally {
            RECORD.remove();
        }
        return List.copyOf(record);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof DataSource database
                ? ProxyDataSourceBuilder.create(database)
                        .listener(new Recorder())
                        .build()
                : bean;
    }

    private static final class Recorder extends NoOpQueryExecutionListener {
        @Override
        public void beforeQuery(ExecutionInfo execution, List<QueryInfo> queries) {
            var record = RECORD.get();
            if (record != null && !queries.isEmpty()) {
                record.add(queries.getFirst().getQuery());
            }
        }
    }
}
