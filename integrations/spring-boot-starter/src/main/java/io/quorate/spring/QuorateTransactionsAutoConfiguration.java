package io.quorate.spring;

import io.quorate.QuorateClient;
import io.quorate.transactions.Transactions;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Offers the transactions of the application's one client, also if the application has made that itself. */
@AutoConfiguration(after = QuorateAutoConfiguration.class)
public class QuorateTransactionsAutoConfiguration {

    QuorateTransactionsAutoConfiguration() {}

    /** Lazy, since a test may replace the client by a mock, and use no transactions. */
    @Bean
    @Lazy
    @ConditionalOnSingleCandidate(QuorateClient.class)
    @ConditionalOnMissingBean
    Transactions quorateTransactions(final QuorateClient client) {
        return Transactions.on(client);
    }
}
