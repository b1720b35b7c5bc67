# The entries that './highwater new service' adds to the checkout's files. `text` is inserted before the first match of the
# regular expression `before` (or its group, if it has one); without `before`, it is appended. In a block, the first four
# spaces are not part of the text. An entry without a match is printed for the user to add, unless it is `optional`.

services.yml:
- before: '^saga-orchestrator:(?:\n .*)*?\n +writes: \[[^\]]*\w( *,?\s*\])'
  text: ', courier_commands'
  optional: true
- text: |2

    courier:
      port: 8050
      heap: 128m
      database: @database@
      reads: [orders_events, courier_commands]
      writes: [courier_events, saga_replies]
      page: /bookings

pom.xml:
- before: '^ *<module>outbox-relay<'
  text: |2
        <module>courier</module>

system-tests/pom.xml:
- before: '^ *<dependency>\n.*\n *<artifactId>outbox-relay<'
  text: |2
        <dependency>
          <groupId>com.example</groupId>
          <artifactId>courier</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>

build/archives/platform/pom.xml:
- before: '^ *<dependency>\n.*\n *<artifactId>outbox-relay<'
  text: |2
        <dependency>
          <groupId>com.example</groupId>
          <artifactId>courier</artifactId>
          <version>${project.version}</version>
        </dependency>
- before: '^.*io.highwater:outbox-relay:jar'
  text: |2
                      <file file="${com.example:courier:jar}"/>

Dockerfile:
- before: '^COPY outbox-relay '
  text: |2
    COPY courier courier
- before: ',outbox-relay,'
  text: ',courier'
- before: ' outbox-relay \\$'
  text: ' courier'

infrastructure/docker/extract-layers:
- before: '^services=.*( outbox-relay)'
  text: ' courier'

docker-compose.yml:
- before: '^ *HIGHWATER_CONSOLE_OUTBOX_RELAY:'
  text: |2
          HIGHWATER_CONSOLE_COURIER: http://courier:8080
- before: '^  outbox-relay:'
  text: |2+
      courier:
        <<: *service
        image: highwater/courier
        build: {context: ., target: service, args: {SERVICE: courier}}
        environment: {<<: *environment, HIGHWATER_HEAP: "${HIGHWATER_HEAP_COURIER:-128m}"}
        depends_on:
          courier-database: {condition: service_completed_successfully}
        volumes: ["secrets-courier:/secrets/service:ro"]
        ports: ["${HIGHWATER_LISTEN_ADDRESS}:${HIGHWATER_PORT_COURIER:-8050}:8080"]

      courier-database:
        <<: *create-database
        command: [name=@database@]

- before: '^ *- secrets-outbox-relay:'
  text: |2
          - secrets-courier:/secrets/courier
- before: '^  secrets-outbox-relay:'
  text: |2
      secrets-courier:

docker-compose.scale.yml:
- before: '^  saga-orchestrator:'
  text: |2
      courier:
        ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]

infrastructure/prometheus/prometheus.yml:
- before: '^ *- outbox-relay$'
  text: |2
              - courier

# The script's last database must stay last: its existence shows the runner that version 1.0.0 completed the script.
infrastructure/postgres/init.sql:
- before: '^\nCREATE ROLE notifications '
  text: |2

    CREATE ROLE @database@ LOGIN PASSWORD '@database@';
    CREATE DATABASE @database@ OWNER @database@;
