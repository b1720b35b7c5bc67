spring:
  application:
    name: outbox-relay
  config:
    import: classpath:highwater-log.properties
  threads:
    virtual:
      enabled: true
  mvc:
    problemdetails:
      enabled: true
  main:
    keep-alive: true
    banner-mode: "off"
server:
  port: 8087
management:
  endpoints:
    web:
      exposure:
        include: health,info,prometheus,metrics,relay,quarantine
  endpoint:
    health:
      show-details: always
      probes:
        enabled: true
  tracing:
    sampling:
      # The relay begins no trace. It adds a span to the trace of each row.
      probability: 0
  metrics:
    tags:
      application: ${spring.application.name}
highwater:
  relay:
    bootstrap-servers: ${HIGHWATER_BOOTSTRAP_SERVERS:localhost:9092}
    data-directory: ${HIGHWATER_RELAY_DATA_DIRECTORY:data/relay}
    host: ${HIGHWATER_POSTGRES_HOST:localhost}
    port: ${HIGHWATER_POSTGRES_PORT:15432}
    password: ${HIGHWATER_POSTGRES_PASSWORD_RELAY:}
  catalog:
    # Adds a source for each database in services.yml. By default, these are disabled if any source has a url.
    relay-sources: true

logging:
  level:
    # The relay logs its own life cycle. Debezium and the Kafka clients log only problems.
    io.debezium: warn
    org.apache.kafka: warn
    # This logger warns at every start that it uses its defaults.
    io.debezium.snapshot: error
    # The supervisor logs a failed engine once, with the cause.
    io.debezium.pipeline.ErrorHandler: "off"
    io.debezium.embedded.async.AsyncEmbeddedEngine: "off"
    io.debezium.util.Threads: "off"
    io.debezium.connector.postgresql.connection.PostgresReplicationConnection: "off"
    # The client logs every attempt to connect to a missing broker. The relay logs it once.
    org.apache.kafka.clients.NetworkClient: "off"
    org.apache.kafka.clients.admin: error
    org.apache.kafka.common.config: error
    # The first and the last message of a start are enough.
    org.apache.catalina: warn
    org.springframework.boot.tomcat: warn
    org.springframework.boot.web.context: warn
    org.springframework.boot.actuate.endpoint.web: warn
    org.springframework.web.servlet.DispatcherServlet: warn
