highwater:
  database: notifications
  outbox:
    read-back: true
  listener:
    handler-timeout: 5m
  jdbc:
    metrics: true
  rest:
    customer-routes: GET /notifications, /users/*/preferences
    # Twilio signs its reports, and the controller checks that.
    public-routes: POST /providers/sms/reports
  notification:
    # worker: reads orders, makes first attempts, serves REST. dead-letter-worker: retries.
    mode: worker
    modes:
      worker: {name: notification-service, port: 8085, calls-per-second: 100}
      dead-letter-worker: {name: notification-dead-letter-worker, port: 8086, calls-per-second: 20}
    guard:
      # Retries use a lower rate: they are not urgent, and the provider may just be recovering.
      default-calls-per-second: ${highwater.notification.modes.${highwater.notification.mode}.calls-per-second}
    channels:
      faults:
        # Demo user dave: the first two attempts of each message fail.
        - {channel: SMS, address: "+15550000500", fail-first-attempts: 2}

spring:
  application:
    name: ${highwater.notification.modes.${highwater.notification.mode}.name}
  jpa:
    properties:
      # The validator is for requests. Entities keep their own rules.
      jakarta.persistence.validation.mode: none
      # The driver sends a query with an untyped time by itself, and not with the writes before it.
      hibernate.type.preferred_instant_jdbc_type: TIMESTAMP_WITH_TIMEZONE
  # A frozen broker closes no connection. A consumer waits for it so long, and then asks the others.
  kafka.consumer.properties.request.timeout.ms: ${spring.kafka.properties.request.timeout.ms:10000}
  datasource:
    hikari:
      # PostgreSQL takes longer to plan the query for due deliveries than to run it, so it plans once per connection.
      # This is a statement, because connection poolers refuse it as a login option.
      connection-init-sql: SET plan_cache_mode = force_generic_plan
      data-source-properties:
        # Otherwise the error of a batch quotes its rows, addresses included, in the log and in the dead letter.
        logServerErrorDetail: false
        # PostgreSQL prepares the constraints and partial indexes of a table for each statement, which for deliveries takes
        # almost as long as writing a row. With this, the driver sends a batch of inserts as a few statements of many rows.
        reWriteBatchedInserts: true
  data:
    redis:
      host: ${highwater.redis.host:localhost}
      port: ${highwater.redis.port:16379}
      # On a busy machine everything is slow. Without the cache, all would ask the database, and make it slower still.
      connect-timeout: 500ms
      timeout: 1s
      repositories:
        enabled: false
  mail:
    # spring.mail.host activates real e-mail. A server may take five minutes for each answer and ten after the message
    # (RFC 5321, 4.5.3.2). If it is given up earlier, it delivers the mail all the same, and the next attempt is a copy.
    properties:
      mail.smtp.connectiontimeout: 10000
      mail.smtp.timeout: 600000
      mail.smtp.writetimeout: 180000
  http:
    clients:
      connect-timeout: 2s
      read-timeout: 4s

server:
  port: ${highwater.notification.modes.${highwater.notification.mode}.port}
  shutdown: graceful

management:
  health:
    # The service works without both.
    redis:
      enabled: false
    mail:
      enabled: false

logging:
  level:
    # The circuit breaker reports connection problems.
    io.lettuce.core.protocol: ERROR
