package io.highwater.ledger.server;

import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// Auto-configures the REST routes of the service's [Ledger] beans.
@AutoConfiguration
@ConditionalOnBean(Ledger.class)
public final class LedgerAutoConfiguration {
    LedgerAutoConfiguration() {}

    @Bean
    LedgerController ledgerController(List<Ledger<?, ?>> ledgers, JdbcClient jdbc, TransactionOperations transactions) {
        return new LedgerController(ledgers, jdbc, transactions);
    }
}
