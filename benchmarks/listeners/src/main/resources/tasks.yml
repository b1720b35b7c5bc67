keys-at-once: 32
spring:
  application.name: tasks
  main.banner-mode: "off"
  datasource:
    username: postgres
    hikari.maximum-pool-size: 40
  kafka.consumer:
    group-id: ${topic}
    auto-offset-reset: earliest
    enable-auto-commit: false
    # After a kill, a static member gets its partition back at once.
    properties.group.instance.id: only
---
spring.config.activate.on-profile: highwater
highwater.listener.concurrent-keys: ${keys-at-once}
---
spring:
  config.activate.on-profile: spring_kafka
  autoconfigure.exclude: io.highwater.outbox.boot.JdbcOutboxAutoConfiguration
---
spring:
  config.activate.on-profile: parallel_consumer
  autoconfigure.exclude:
    - io.highwater.outbox.boot.JdbcOutboxAutoConfiguration
    - org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration
