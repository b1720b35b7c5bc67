package io.highwater.saga.benchmarks.cdc;

import io.eventuate.coordination.leadership.EventuateLeaderSelector;
import io.eventuate.coordination.leadership.LeaderSelectorFactory;
import io.eventuate.tram.cdc.connector.pipeline.CdcTramPipelineConfiguration;
import java.util.List;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.annotation.Bean;

/// Eventuate's CDC service. It runs as a single instance, so it needs no leader election in ZooKeeper.
@SpringBootApplication(exclude = {
    DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class, RedisAutoConfiguration.class})
@ImportAutoConfiguration(CdcTramPipelineConfiguration.class)
public class CdcApplication {
    public static void main(String[] args) {
        SpringApplication.run(CdcApplication.class, args);
    }

    @Bean
    static BeanFactoryPostProcessor withoutZooKeeper() {
        return beans -> List.of("curatorFramework", "connectorLeaderSelectorFactory", "zookeeperHealthCheck",
                        "eventuateLocalZookeperConfigurationProperties")
                .forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition);
    }

    @Bean
    LeaderSelectorFactory alwaysLeader() {
        return (lock, leader, selected, removed) -> new EventuateLeaderSelector() {
            @Override
            public void start() {
                new Thread(() -> selected.run(() -> {}), "leader").start();
            }

            @Override
            public void stop() {
                removed.run();
            }
        };
    }
}
