highwater:
  database: notifications
  jdbc:
    metrics: true
  rest:
    customer-routes: GET /notifications, /users/*/preferences
    # The status callback needs no token, because the controller verifies Twilio's signature.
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
      # Bean Validation applies only to requests. Entities enforce their own invariants.
      jakarta.persistence.validation.mode: none
      # With an untyped timestamp parameter, the driver sends a query separately from the preceding writes.
      hibernate.type.preferred_instant_jdbc_type: TIMESTAMP_WITH_TIMEZONE
  datasource:
    hikari:
      # PostgreSQL takes longer to plan the query for due deliveries than to run it, so it plans once per connection.
      # It is set with a statement, because connection poolers reject it as a startup option.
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
      # The timeouts allow for a busy machine, where bypassing the cache would add even more database load.
      connect-timeout: 500ms
      timeout: 1s
      repositories:
        enabled: false
  mail:
    # spring.mail.host activates real e-mail. A server may take five minutes for each reply and ten after the message
    # (RFC 5321, 4.5.3.2). After an earlier timeout it may still deliver the mail, and the retry would be a duplicate.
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
    # The service stays healthy without Redis or the mail server.
    redis:
      enabled: false
    mail:
      enabled: false

logging:
  level:
    # The circuit breaker reports connection problems.
    io.lettuce.core.protocol: ERROR
