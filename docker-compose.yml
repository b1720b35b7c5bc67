# The whole platform in containers:   docker compose up --build --wait
#   with Apache Kafka as its broker:  docker compose --profile kafka up --build --wait
#   with Prometheus, Grafana, Zipkin: docker compose --profile observability up --build --wait
#   with both:                        docker compose --profile kafka-observability up --build --wait
#   with TLS, logins and ACLs:        docker compose --profile secure up --build --wait
#   with Kafka Connect:               docker compose --profile connect up --build --wait
#   with several instances:           see docker-compose.scale.yml
# ./highwater up runs the same processes without containers. Shared settings are in .env (ports, heap sizes) and in
# infrastructure/ (options of the JVM, PostgreSQL and Redis). Manual: infrastructure/docker/README.md
#
# The images highwater/* are built if they are missing, and never pulled: that name on Docker Hub is not this project's.
name: highwater

# Long enough for ten JVMs that start together on two busy cores. The first healthy answer ends the wait.
x-patience: &patience
  interval: 15s
  timeout: 5s
  retries: 4
  start_period: 240s
  start_interval: 3s

x-logs: &logs
  driver: json-file
  options: {max-size: 10m, max-file: "2"}

x-confined: &confined
  # A container that cannot start logs the reason and gives up after a few seconds, so that `up --wait` ends.
  restart: on-failure:6
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: *logs
  stop_grace_period: 30s

# The profile `secure` fills a volume of secrets for each process. One whose volume is empty runs without logins.
x-after-secrets: &after-secrets
  secrets: {condition: service_completed_successfully, required: false}

x-broker: &broker
  <<: *confined
  profiles: [bundled-broker, observability, secure, connect]
  depends_on: *after-secrets
  # Its own tag, because a highwater/broker that an earlier release has built lacks broker.properties.
  image: highwater/broker:compose
  pull_policy: never
  # All brokers share this name, so a client can connect while one of them is down.
  networks: {default: {aliases: [broker]}}
  environment: {HIGHWATER_HEAP: "${HIGHWATER_HEAP_BROKER}"}
  healthcheck:
    <<: *patience
    test: [CMD, is-healthy, "9404", /health]
  mem_limit: 384m
  pids_limit: 256
  stop_grace_period: 60s

# If Spring Boot starts this file for an application, it needs a single bootstrap address: that of broker-1.
x-found-by-the-first: &found-by-the-first {org.springframework.boot.ignore: "true"}

x-after-infrastructure: &after-infrastructure
  postgres: {condition: service_healthy}
  broker-1: {condition: service_healthy, required: false}
  broker-2: {condition: service_healthy, required: false}
  broker-3: {condition: service_healthy, required: false}
  kafka: {condition: service_healthy, required: false}
  users: {condition: service_completed_successfully, required: false}
  zipkin: {condition: service_healthy, required: false}

x-service: &service
  <<: *confined
  pull_policy: never
  depends_on: *after-infrastructure
  healthcheck:
    <<: *patience
    test: [CMD, is-healthy, "8080", /actuator/health]
  mem_limit: 512m
  pids_limit: 256

# For services that './highwater new service' adds, because init.sql runs only on an empty volume. In the network of
# PostgreSQL's container it needs no password.
x-create-database: &create-database
  image: highwater/postgres
  pull_policy: never
  depends_on: *after-infrastructure
  network_mode: service:postgres
  cap_drop: [ALL]
  tmpfs: [/var/lib/postgresql]
  entrypoint: [psql, -h, 127.0.0.1, -U, postgres, -qf, /etc/postgresql/create-database.sql, -v]

x-environment: &environment
  # The name of every bundled broker, or of Apache Kafka.
  HIGHWATER_BOOTSTRAP_SERVERS: ${HIGHWATER_BOOTSTRAP_SERVERS:-broker:9092}
  # The login for an external cluster. Passed on from the environment; unset variables stay unset.
  HIGHWATER_KAFKA_USERNAME:
  HIGHWATER_KAFKA_PASSWORD:
  HIGHWATER_KAFKA_SECURITY_PROTOCOL:
  HIGHWATER_KAFKA_SASL_MECHANISM:
  HIGHWATER_KAFKA_SASL_JAAS_CONFIG:
  HIGHWATER_KAFKA_SSL_TRUSTSTORE_CERTIFICATES:
  HIGHWATER_KAFKA_SSL_KEYSTORE_CERTIFICATE_CHAIN:
  HIGHWATER_KAFKA_SSL_KEYSTORE_KEY:
  # For the topics that the services create.
  HIGHWATER_TOPICS_PARTITIONS:
  HIGHWATER_TOPICS_REPLICATION_FACTOR:
  # An identity provider for the REST endpoints, passed on in the same way.
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUER_URI:
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_JWK_SET_URI:
  SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES:
  HIGHWATER_REST_ANY_AUDIENCE:
  # Without tokens: further names of the services, and sites whose pages may send changes to them.
  HIGHWATER_REST_HOSTS:
  HIGHWATER_REST_ORIGINS:
  HIGHWATER_PUBLISHED_ADDRESS: ${HIGHWATER_LISTEN_ADDRESS}
  HIGHWATER_COMPILER: ${HIGHWATER_COMPILER}
  # `full` adds traces and fields to each line; `ecs` as the structured format writes JSON. See docs/log.md.
  HIGHWATER_LOG_FORMAT: ${HIGHWATER_LOG_FORMAT:-short}
  LOGGING_STRUCTURED_FORMAT_CONSOLE:
  # A collector of your own for the spans, passed on from the environment. The protocol is always HTTP.
  OTEL_EXPORTER_OTLP_ENDPOINT:
  OTEL_EXPORTER_OTLP_HEADERS:
  OTEL_EXPORTER_OTLP_COMPRESSION:
  OTEL_EXPORTER_OTLP_TIMEOUT:
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT:
  OTEL_EXPORTER_OTLP_TRACES_HEADERS:
  OTEL_EXPORTER_OTLP_TRACES_COMPRESSION:
  OTEL_EXPORTER_OTLP_TRACES_TIMEOUT:
  OTEL_EXPORTER_ZIPKIN_ENDPOINT:
  OTEL_RESOURCE_ATTRIBUTES:
  OTEL_TRACES_EXPORTER:
  OTEL_TRACES_SAMPLER:
  OTEL_TRACES_SAMPLER_ARG:
  OTEL_BSP_SCHEDULE_DELAY:
  OTEL_SDK_DISABLED:
  # The entry point uses it if it runs, because a profile cannot set variables.
  HIGHWATER_ZIPKIN_HOST: zipkin.highwater.internal
  HIGHWATER_POSTGRES_HOST: postgres
  HIGHWATER_POSTGRES_PORT: "5432"
  HIGHWATER_REDIS_HOST: redis
  HIGHWATER_REDIS_PORT: "6379"

services:
  postgres:
    image: highwater/postgres
    build: {context: ., target: postgres}
    pull_policy: never
    # Spring Boot otherwise tells the kind of a server by the name of its image.
    labels: {org.springframework.boot.service-connection: postgres}
    command:
      - postgres
      - -c
      - config_file=/etc/postgresql/postgresql.conf
      - -c
      - listen_addresses=*
      - -c
      - unix_socket_directories=/var/run/postgresql
    environment:
      POSTGRES_PASSWORD: ${HIGHWATER_POSTGRES_PASSWORD:-postgres}
      # initdb's default, of which it otherwise warns. It holds inside the container; all others need a password.
      POSTGRES_INITDB_ARGS: --auth=trust --no-instructions
    volumes: ["postgres:/var/lib/postgresql"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_POSTGRES}:5432"]
    healthcheck:
      <<: *patience
      # With -h, because PostgreSQL listens only on its socket while it creates the databases. The query asks for the
      # last database: pg_isready would also accept a server whose first start was interrupted.
      test: [CMD, psql, -h, 127.0.0.1, -U, postgres, -d, notifications, -qtc, SELECT 1]
    restart: on-failure:6
    logging: *logs
    mem_limit: 384m
    # SIGINT is PostgreSQL's fast shutdown: it does not wait for clients to leave.
    stop_signal: SIGINT
    stop_grace_period: 60s

  redis:
    image: highwater/redis
    build: {context: ., target: redis}
    pull_policy: never
    labels: {org.springframework.boot.service-connection: redis}
    # Redis needs memory overcommit only to save, which it never does here. It has no setting against that warning.
    command:
      - bash
      - -c
      - >-
        exec redis-server /usr/local/etc/redis/redis.conf --protected-mode no --loglevel warning --include '/secrets/*.conf'
        > >(grep --line-buffered -v 'Memory overcommit')
    # The owner of the secrets.
    user: "10001"
    depends_on: *after-secrets
    volumes: ["secrets-redis:/secrets:ro"]
    tmpfs: [/data]
    ports: ["127.0.0.1:${HIGHWATER_PORT_REDIS}:6379"]
    healthcheck:
      <<: *patience
      test: [CMD, redis-cli, ping]
    restart: on-failure:6
    logging: *logs
    mem_limit: 96m

  # Three nodes of one cluster, of which any one may be down. They share the image that broker-1 builds.
  broker-1:
    <<: *broker
    build: {context: ., target: broker, tags: [highwater/broker]}
    command:
      - /etc/highwater/broker.properties
      - --override
      - node.id=1
      - --override
      - advertised.listeners=CONTAINERS://broker-1:9092,MACHINE://localhost:${HIGHWATER_PORT_BROKER}
    volumes: ["broker-1:/data", "secrets-broker:/secrets/broker:ro"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_BROKER}:19092", "${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_BROKER_HTTP}:9404"]

  broker-2:
    <<: *broker
    labels: *found-by-the-first
    command:
      - /etc/highwater/broker.properties
      - --override
      - node.id=2
      - --override
      - advertised.listeners=CONTAINERS://broker-2:9092,MACHINE://localhost:${HIGHWATER_PORT_BROKER_2}
    volumes: ["broker-2:/data", "secrets-broker:/secrets/broker:ro"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_BROKER_2}:19092", "${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_BROKER_2_HTTP}:9404"]

  broker-3:
    <<: *broker
    labels: *found-by-the-first
    command:
      - /etc/highwater/broker.properties
      - --override
      - node.id=3
      - --override
      - advertised.listeners=CONTAINERS://broker-3:9092,MACHINE://localhost:${HIGHWATER_PORT_BROKER_3}
    volumes: ["broker-3:/data", "secrets-broker:/secrets/broker:ro"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_BROKER_3}:19092", "${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_BROKER_3_HTTP}:9404"]

  # Replaces the bundled brokers and uses their common name.
  kafka:
    <<: *confined
    profiles: [kafka, kafka-observability]
    image: apache/kafka:${HIGHWATER_KAFKA_VERSION:-4.4.0}
    networks: {default: {aliases: [broker]}}
    environment:
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: CONTAINERS://0.0.0.0:9092,MACHINE://0.0.0.0:19092,CONTROLLER://localhost:9093
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://broker:9092,MACHINE://localhost:${HIGHWATER_PORT_BROKER}
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTAINERS:PLAINTEXT,MACHINE:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      # A single node has no other replicas.
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: "1"
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"
      # A killed instance keeps its partitions for a session, by default for 45 s.
      KAFKA_GROUP_CONSUMER_SESSION_TIMEOUT_MS: "10000"
      KAFKA_GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS: "10000"
      KAFKA_GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS: "2000"
      KAFKA_GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS: "2000"
      KAFKA_HEAP_OPTS: -Xms256m -Xmx512m
    volumes: ["kafka:/var/lib/kafka/data"]
    # The image declares more volumes. They stay empty, and as unnamed volumes they would not be removed.
    tmpfs: [/etc/kafka/secrets, /mnt/shared/config]
    ports: ["127.0.0.1:${HIGHWATER_PORT_BROKER}:19092"]
    healthcheck:
      <<: *patience
      # The port opens when Kafka accepts requests. Kafka's own tools would start a JVM for every check.
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/9092"]
    mem_limit: 1g
    stop_grace_period: 60s

  console:
    <<: *service
    image: highwater/console
    build: {context: ., target: console}
    environment:
      <<: *environment
      HIGHWATER_HEAP: ${HIGHWATER_HEAP_CONSOLE}
      HIGHWATER_CONSOLE_ORDER_SERVICE: http://order-service:8080
      HIGHWATER_CONSOLE_SAGA_ORCHESTRATOR: http://saga-orchestrator:8080
      HIGHWATER_CONSOLE_NOTIFICATION_SERVICE: http://notification-service:8080
      HIGHWATER_CONSOLE_INVENTORY_SERVICE: http://inventory-service:8080
      HIGHWATER_CONSOLE_PAYMENT_SERVICE: http://payment-service:8080
      HIGHWATER_CONSOLE_NOTIFICATION_DEAD_LETTER_WORKER: http://notification-dead-letter-worker:8080
      HIGHWATER_CONSOLE_OUTBOX_RELAY: http://outbox-relay:8080
      HIGHWATER_CONSOLE_ORDER_INSIGHTS: http://order-insights:8080
      HIGHWATER_CONSOLE_INSTANCES_BY_DNS: "true"
      HIGHWATER_CONSOLE_TRACE_URL:
      HIGHWATER_ZIPKIN_PAGE: http://localhost:${HIGHWATER_PORT_ZIPKIN}/zipkin/traces/
      HIGHWATER_CONSOLE_GREETING: |
        all healthy; the console is at http://localhost:${HIGHWATER_PORT_CONSOLE}; to place an order:
        curl localhost:${HIGHWATER_PORT_ORDER_SERVICE}/orders -H 'Content-Type: application/json' -d '{"userId": "alice", "lines": [{"sku": "book", "quantity": 1}]}'
        with the profile secure, add: -H "Authorization: Bearer $$(docker compose run --rm demo token)"
        in PowerShell: Invoke-RestMethod http://localhost:${HIGHWATER_PORT_ORDER_SERVICE}/orders -Method Post -ContentType application/json -Body '{"userId": "alice", "lines": [{"sku": "book", "quantity": 1}]}'
    volumes: ["secrets-console:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_CONSOLE}:8080"]

  order-service:
    <<: *service
    image: highwater/order-service
    build: {context: ., target: service, args: {SERVICE: order-service}}
    environment:
      <<: *environment
      HIGHWATER_HEAP: "${HIGHWATER_HEAP_ORDER_SERVICE}"
      HIGHWATER_ORDER_ADMISSION_ENABLED:
      HIGHWATER_ORDER_ADMISSION_MAX_OPEN_ORDERS:
      HIGHWATER_ORDER_ADMISSION_MIN_RATE:
    volumes: ["secrets-order-service:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_ORDER_SERVICE}:8080"]

  inventory-service:
    <<: *service
    image: highwater/inventory-service
    build: {context: ., target: service, args: {SERVICE: inventory-service}}
    environment: {<<: *environment, HIGHWATER_HEAP: "${HIGHWATER_HEAP_INVENTORY_SERVICE}"}
    volumes: ["secrets-inventory-service:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_INVENTORY_SERVICE}:8080"]

  payment-service:
    <<: *service
    image: highwater/payment-service
    build: {context: ., target: service, args: {SERVICE: payment-service}}
    environment: {<<: *environment, HIGHWATER_HEAP: "${HIGHWATER_HEAP_PAYMENT_SERVICE}"}
    volumes: ["secrets-payment-service:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_PAYMENT_SERVICE}:8080"]

  saga-orchestrator:
    <<: *service
    image: highwater/saga-orchestrator
    build: {context: ., target: service, args: {SERVICE: saga-orchestrator}}
    environment: {<<: *environment, HIGHWATER_HEAP: "${HIGHWATER_HEAP_SAGA_ORCHESTRATOR}"}
    volumes: ["secrets-saga-orchestrator:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_SAGA_ORCHESTRATOR}:8080"]

  notification-service:
    <<: *service
    image: highwater/notification-service
    build: {context: ., target: service, args: {SERVICE: notification-service}}
    environment: {<<: *environment, HIGHWATER_HEAP: "${HIGHWATER_HEAP_NOTIFICATION_SERVICE}"}
    depends_on:
      <<: *after-infrastructure
      redis: {condition: service_healthy}
    volumes: ["secrets-notification-service:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_NOTIFICATION_SERVICE}:8080"]

  notification-dead-letter-worker:
    <<: *service
    # The same program in another mode.
    image: highwater/notification-service
    environment:
      <<: *environment
      HIGHWATER_HEAP: ${HIGHWATER_HEAP_NOTIFICATION_DEAD_LETTER_WORKER}
      HIGHWATER_NOTIFICATION_MODE: dead-letter-worker
    volumes: ["secrets-notification-dead-letter-worker:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_NOTIFICATION_DEAD_LETTER_WORKER}:8080"]

  outbox-relay:
    <<: *service
    image: highwater/outbox-relay
    build: {context: ., target: service, args: {SERVICE: outbox-relay}}
    environment:
      <<: *environment
      HIGHWATER_HEAP: ${HIGHWATER_HEAP_OUTBOX_RELAY}
      HIGHWATER_DATA: /data
      HIGHWATER_RELAY_DATA_DIRECTORY: /data
    volumes: ["relay:/data", "secrets-outbox-relay:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_OUTBOX_RELAY}:8080"]
    mem_limit: 512m

  order-insights:
    <<: *service
    image: highwater/order-insights
    build: {context: ., target: service, args: {SERVICE: order-insights}}
    environment:
      <<: *environment
      HIGHWATER_HEAP: ${HIGHWATER_HEAP_ORDER_INSIGHTS}
      HIGHWATER_DATA: /data
      HIGHWATER_INSIGHTS_STATE_DIRECTORY: /data
    volumes: ["insights:/data", "secrets-order-insights:/secrets/service:ro"]
    ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_ORDER_INSIGHTS}:8080"]

  connect-worker:
    <<: *service
    profiles: [connect]
    image: highwater/connect-worker
    build: {context: ., target: connect-worker}
    environment:
      <<: *environment
      HIGHWATER_HEAP: ${HIGHWATER_HEAP_CONNECT_WORKER}
      HIGHWATER_DATA: /data
      HIGHWATER_CONNECT_DATA_DIRECTORY: /data
      HIGHWATER_CONNECT_SECRETS: /secrets/service
      HIGHWATER_CONNECT_OUTBOX_MODE:
    volumes: ["connect:/data", "secrets-connect-worker:/secrets/service:ro"]
    # Its REST API runs any connector, so other machines never reach it.
    ports: ["127.0.0.1:${HIGHWATER_PORT_CONNECT_WORKER}:8080"]
    healthcheck:
      <<: *patience
      test: [CMD, is-healthy, "8080", /health]

  prometheus:
    <<: *confined
    profiles: [observability, kafka-observability]
    image: highwater/prometheus
    build: {context: ., target: prometheus}
    pull_policy: never
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=7d]
    volumes: ["prometheus:/prometheus"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_PROMETHEUS}:9090"]
    healthcheck:
      <<: *patience
      test: [CMD, promtool, check, healthy, "--url=http://localhost:9090"]
    mem_limit: 384m

  # Any user on this machine can view the dashboards. Log in as admin / admin to edit them.
  grafana:
    <<: *confined
    profiles: [observability, kafka-observability]
    image: highwater/grafana
    build: {context: ., target: grafana}
    pull_policy: never
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/platform.json
    depends_on:
      prometheus: {condition: service_healthy}
    volumes: ["grafana:/var/lib/grafana"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_GRAFANA}:3000"]
    healthcheck:
      <<: *patience
      test: [CMD, wget, --quiet, --spider, http://localhost:3000/api/health]
    mem_limit: 384m

  # Keeps the latest spans in memory.
  zipkin:
    <<: *confined
    profiles: [observability, kafka-observability]
    image: highwater/zipkin
    build: {context: ., target: zipkin}
    pull_policy: never
    # A plain `zipkin` might also be found in the network around the machine.
    networks: {default: {aliases: [zipkin.highwater.internal]}}
    environment: {MEM_MAX_SPANS: "50000"}
    ports: ["127.0.0.1:${HIGHWATER_PORT_ZIPKIN}:9411"]
    healthcheck:
      <<: *patience
      test: [CMD, is-healthy, "9411", /health]
    mem_limit: 512m

  # Generates keys and passwords, and ends.
  secrets:
    profiles: [secure]
    image: highwater/runner
    build: {context: ., target: runner}
    pull_policy: never
    command: [secure-containers, --data, /]
    network_mode: none
    cap_drop: [ALL]
    volumes:
      - secrets:/secrets
      - secrets-broker:/secrets/broker
      - secrets-redis:/secrets/redis
      - secrets-console:/secrets/console
      - secrets-order-service:/secrets/order-service
      - secrets-inventory-service:/secrets/inventory-service
      - secrets-payment-service:/secrets/payment-service
      - secrets-saga-orchestrator:/secrets/saga-orchestrator
      - secrets-notification-service:/secrets/notification-service
      - secrets-notification-dead-letter-worker:/secrets/notification-dead-letter-worker
      - secrets-outbox-relay:/secrets/outbox-relay
      - secrets-order-insights:/secrets/order-insights
      - secrets-connect-worker:/secrets/connect-worker

  # Creates the users and their privileges in PostgreSQL and the brokers, and ends.
  users:
    profiles: [secure]
    image: highwater/runner
    pull_policy: never
    command: [secure-containers, --users, --data, /]
    environment:
      POSTGRES_PASSWORD: ${HIGHWATER_POSTGRES_PASSWORD:-postgres}
    cap_drop: [ALL]
    volumes: ["secrets:/secrets:ro"]
    depends_on:
      postgres: {condition: service_healthy}
      broker-1: {condition: service_healthy}
      broker-2: {condition: service_healthy}
      broker-3: {condition: service_healthy}

  # docker compose run --rm demo            docker compose run --rm demo load --rate 20 --seconds 60
  demo:
    profiles: [demo]
    image: highwater/runner
    build: {context: ., target: runner}
    pull_policy: never
    entrypoint: [java, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -Xmx96m, -jar, runner.jar, --data, /, --url, "http://{service}:8080"]
    command: [demo]
    volumes: ["secrets:/secrets:ro", "secrets-order-service:/secrets/order-service:ro"]
    environment: *environment
    cap_drop: [ALL]

volumes:
  postgres:
  broker-1:
  broker-2:
  broker-3:
  kafka:
  relay:
  insights:
  connect:
  prometheus:
  grafana:
  secrets:
  secrets-broker:
  secrets-redis:
  secrets-console:
  secrets-order-service:
  secrets-inventory-service:
  secrets-payment-service:
  secrets-saga-orchestrator:
  secrets-notification-service:
  secrets-notification-dead-letter-worker:
  secrets-outbox-relay:
  secrets-order-insights:
  secrets-connect-worker:
