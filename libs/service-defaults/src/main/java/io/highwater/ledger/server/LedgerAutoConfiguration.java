package io.highwater.ledger.server;

import io.highwater.ledger.LedgerType;
import io.highwater.rest.Caller;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Auto-configures the REST routes of the service's [Ledger] beans.
@AutoConfiguration
@ConditionalOnClass({LedgerType.class, Caller.class})
@ConditionalOnBean(Ledger.class)
public final class LedgerAutoConfiguration {
    LedgerAutoConfiguration() {}

    @Bean
    LedgerController ledgerController(List<Ledger<?, ?>> ledgers, JdbcClient jdbc, TransactionOperations transactions) {
        return new LedgerController(ledgers, jdbc, transactions);
    }
}
