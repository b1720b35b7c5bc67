spring:
  application.name: bank
  main.banner-mode: "off"
  datasource.username: postgres
  sql.init.mode: always
---
spring:
  config.activate.on-profile: modulith
  autoconfigure.exclude: ${auto-configurations.highwater}
  modulith.events:
    completion-mode: delete
    republish-outstanding-events-on-restart: true
  # Each sending thread waits for its acknowledgement.
  kafka.producer.properties.linger.ms: 0
  task.execution.pool.core-size: 32
  datasource.hikari.maximum-pool-size: 45
---
spring:
  config.activate.on-profile: highwater
  autoconfigure.exclude: ${auto-configurations.modulith}
---
spring:
  config.activate.on-profile: debezium
  autoconfigure.exclude: ${auto-configurations.highwater}, ${auto-configurations.modulith}
---
auto-configurations:
  highwater: io.highwater.outbox.boot.JdbcOutboxAutoConfiguration
  modulith: >-
    org.springframework.modulith.events.config.EventPublicationAutoConfiguration,
    org.springframework.modulith.events.config.EventExternalizationAutoConfiguration,
    org.springframework.modulith.events.jdbc.JdbcEventPublicationAutoConfiguration,
    org.springframework.modulith.events.jackson.JacksonEventSerializationConfiguration,
    org.springframework.modulith.events.kafka.KafkaEventExternalizerConfiguration,
    org.springframework.modulith.events.kafka.KafkaJacksonConfiguration
