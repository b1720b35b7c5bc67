# Once:             ./highwater images
# After a change:   mvn package && docker compose up --build --wait
# On Apache Kafka:  HIGHWATER_BOOTSTRAP_SERVERS=kafka.example.com:9092 docker compose up --build --wait --scale broker=0
#                   Start with empty volumes, because messages are not migrated to another cluster.
name: my-project

x-environment: &environment
  HIGHWATER_BOOTSTRAP_SERVERS: ${HIGHWATER_BOOTSTRAP_SERVERS:-broker:9092}
  # The login for Apache Kafka, if your environment has one.
  HIGHWATER_KAFKA_USERNAME:
  HIGHWATER_KAFKA_PASSWORD:
  HIGHWATER_KAFKA_SECURITY_PROTOCOL:
  HIGHWATER_KAFKA_SASL_MECHANISM:
  HIGHWATER_POSTGRES_HOST: postgres
  HIGHWATER_POSTGRES_PORT: "5432"
  # The services require no access tokens, so their ports must be published only to this machine.
  HIGHWATER_PUBLISHED_ADDRESS: 127.0.0.1
  HIGHWATER_LOG_FORMAT: short

# Environment of the relay and the console. They read services.yml at start-up, so restart them after you edit it.
x-platform-environment: &platform-environment
  <<: *environment
  HIGHWATER_SERVICES_FILE: /services.yml
  HIGHWATER_CONSOLE_MEETINGS: http://meetings:8080
  HIGHWATER_CONSOLE_VENUE: http://venue:8080
  HIGHWATER_CONSOLE_OUTBOX_RELAY: http://outbox-relay:8080

x-service: &service
  # The images are built on this machine. Their names on Docker Hub belong to others.
  pull_policy: never
  restart: on-failure:6
  environment: *environment
  depends_on:
    databases: {condition: service_completed_successfully}
  healthcheck:
    # The images have no curl.
    test: [CMD, bash, -c, "exec 3<>/dev/tcp/localhost/8080; printf 'GET /actuator/health HTTP/1.0\\r\\n\\r\\n' >&3; grep -q ' 200 ' <&3"]
    interval: 5s
    start_period: 4m

services:
  meetings:
    <<: *service
    image: my-project/meetings
    build: {context: ., args: {SERVICE: meetings}}
    ports: ["127.0.0.1:${HIGHWATER_PORT_MEETINGS:-8050}:8080"]

  venue:
    <<: *service
    image: my-project/venue
    build: {context: ., args: {SERVICE: venue}}
    ports: ["127.0.0.1:${HIGHWATER_PORT_VENUE:-8051}:8080"]

  outbox-relay:
    <<: *service
    image: highwater/outbox-relay:@revision@
    environment: {<<: *platform-environment, HIGHWATER_RELAY_DATA_DIRECTORY: /data}
    volumes: ["./services.yml:/services.yml:ro,z", "relay:/data"]

  console:
    <<: *service
    image: highwater/console:@revision@
    environment: *platform-environment
    volumes: ["./services.yml:/services.yml:ro,z"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_CONSOLE:-8080}:8080"]

  broker:
    image: highwater/broker:@revision@
    pull_policy: never
    restart: on-failure:6
    environment:
      KAFKA_ADVERTISED_LISTENERS: CONTAINERS://broker:9092,MACHINE://localhost:${HIGHWATER_PORT_BROKER:-9092}
      KAFKA_LISTENERS: CONTAINERS://0.0.0.0:9092,MACHINE://0.0.0.0:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTAINERS:PLAINTEXT,MACHINE:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: CONTAINERS
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
    volumes: ["broker:/data"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_BROKER:-9092}:19092"]

  postgres:
    image: postgres:18
    restart: on-failure:6
    # The relay reads the outboxes from the write-ahead log, with a slot for each database.
    command: -c wal_level=logical -c max_replication_slots=20 -c max_wal_senders=20 -c max_slot_wal_keep_size=2GB -c max_connections=200
    environment: {POSTGRES_PASSWORD: postgres}
    volumes: ["postgres:/var/lib/postgresql"]
    ports: ["127.0.0.1:${HIGHWATER_PORT_POSTGRES:-15432}:5432"]
    healthcheck: {test: [CMD, pg_isready, -h, localhost, -U, postgres], interval: 2s, start_period: 4m}

  # Creates the relay's role and each database of services.yml, unless they exist. A role's password is its name.
  databases:
    image: postgres:18
    depends_on:
      postgres: {condition: service_healthy}
    environment: {PGHOST: postgres, PGUSER: postgres, PGPASSWORD: postgres}
    volumes: ["./services.yml:/services.yml:ro,z"]
    tmpfs: [/var/lib/postgresql]
    entrypoint: [bash, -ec]
    command:
      - |
        ensure() { [ -n "$$(psql -Atc "SELECT 1 FROM $$1")" ] || psql -c "CREATE $$2"; }
        ensure "pg_roles WHERE rolname = 'relay'" "ROLE relay LOGIN REPLICATION PASSWORD 'relay'"
        for name in $$(grep -oP '^[^#]*\bdatabase:\W*\K\w+' /services.yml); do
          ensure "pg_roles WHERE rolname = '$$name'" "ROLE \"$$name\" LOGIN PASSWORD '$$name'"
          ensure "pg_database WHERE datname = '$$name'" "DATABASE \"$$name\" OWNER \"$$name\""
        done

volumes:
  broker:
  postgres:
  relay:
