server.address: 127.0.0.1
spring:
  application.name: shop
  main.banner-mode: "off"
  threads.virtual.enabled: true
  datasource:
    username: postgres
    driver-class-name: org.postgresql.Driver
    hikari:
      maximum-pool-size: 16
      connection-timeout: 120000
  jpa:
    open-in-view: false
    properties:
      hibernate.jdbc.batch_size: 50
      jakarta.persistence.validation.mode: none
  sql.init:
    mode: always
    schema-locations: classpath:shop.sql
  kafka.bootstrap-servers: ${broker}
eventuatelocal.kafka.bootstrap.servers: ${broker}
logging.level.io.highwater.saga.benchmarks: info
---
spring:
  config.activate.on-profile: eventuate
  autoconfigure.exclude: org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration
