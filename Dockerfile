# Every image of the platform, from one build:
#   docker build --target broker .
#   docker build --target service --build-arg SERVICE=order-service .
#   docker build --target runner .
# './highwater images' replaces the stages build-broker and build-services with built programs: see the runner's Images.

# Maven needs the poms of all modules, including those that it does not build. If only other files change, the result of
# this stage stays the same, and the later stages come from the cache.
FROM maven:3.10-eclipse-temurin-25 AS poms
COPY . /source
RUN find /source -type f ! -name pom.xml -delete

# The broker has its own stage, so a change of a service does not compile it again. Downloads are in a cache mount, which
# is kept between builds. The stages use it one at a time.
FROM maven:3.10-eclipse-temurin-25 AS build-broker
WORKDIR /source
ENV MAVEN_ARGS="--batch-mode --no-transfer-progress -Punchecked"
COPY --from=poms /source ./
COPY broker-node broker-node
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    mvn package --also-make --projects broker-node/server

FROM build-broker AS build-services
COPY .env services.yml ./
COPY infrastructure/postgres infrastructure/postgres
COPY libs libs
COPY testing testing
COPY event-contracts event-contracts
COPY ledgers ledgers
COPY order-service order-service
COPY inventory-service inventory-service
COPY payment-service payment-service
COPY saga-orchestrator saga-orchestrator
COPY notification-service notification-service
COPY outbox-relay outbox-relay
COPY order-insights order-insights
COPY connect-worker connect-worker
COPY console console
COPY runner runner
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    mvn package --also-make --projects order-service,inventory-service,payment-service,saga-orchestrator,notification-service,outbox-relay,order-insights,connect-worker,console,runner
COPY infrastructure/docker/extract-layers ./
RUN bash extract-layers /layers

# Settings are copied into the images. A container's user cannot read a mounted file after a checkout with umask 077,
# or under SELinux.
FROM eclipse-temurin:25-jre AS settings
COPY infrastructure /settings
RUN chmod -R u=rwX,go=rX /settings

FROM postgres:18 AS postgres
COPY --from=settings /settings/postgres/postgresql.conf /settings/postgres/create-database.sql /etc/postgresql/
COPY --from=settings /settings/postgres/init.sql /docker-entrypoint-initdb.d/

FROM redis:8 AS redis
COPY --from=settings /settings/redis/redis.conf /usr/local/etc/redis/

FROM prom/prometheus:v3 AS prometheus
COPY --from=settings /settings/prometheus /etc/prometheus

FROM grafana/grafana:12.2.0 AS grafana
COPY --from=settings /settings/grafana /etc/grafana

FROM eclipse-temurin:25-jre AS runtime
RUN groupadd --gid 10001 highwater \
    && useradd --uid 10001 --gid 10001 --no-create-home --shell /usr/sbin/nologin highwater \
    && install --directory --owner=10001 --group=10001 /data /var/lib/kafka/data
COPY --chmod=0755 infrastructure/docker/is-healthy infrastructure/docker/start /usr/local/bin/
# Only ./highwater up provides for the external services of services.yml.
ENV HIGHWATER_EXTERNAL_SERVICES=false
WORKDIR /application

# Each program runs once while its image is built. The JVM stores what it learns about the classes in an AOT cache, and
# containers start with half of the work.
FROM runtime AS broker
COPY --chmod=0644 infrastructure/java/broker.options java.options
COPY --from=build-broker /source/broker-node/server/target/broker-server.jar ./
RUN java @java.options -Xmx128m -XX:AOTCacheOutput=broker-server.aot -Xlog:aot=off,cds=off -jar broker-server.jar --rehearse \
    && ls -l broker-server.aot
# Read only if it is named as an argument, as docker-compose.yml does.
COPY --from=settings /settings/docker/broker.properties /etc/highwater/
USER 10001
ENV HIGHWATER_HEAP=128m HIGHWATER_DATA=/data
EXPOSE 9092 9404
ENTRYPOINT ["start", "broker-server", "--environment"]

FROM runtime AS service
ARG SERVICE
COPY --chmod=0644 infrastructure/java/service.options java.options
COPY --from=build-services /layers/shared/ ./
COPY --from=build-services /layers/${SERVICE}/dependencies/ ./
COPY --from=build-services /layers/${SERVICE}/application/ ./
RUN java @java.options -Xmx256m -XX:AOTCacheOutput=service.aot -Xlog:aot=off,cds=off \
        -Dspring.context.exit=onRefresh -Dspring.flyway.enabled=false -Dhighwater.schema.mode=none -jar service.jar \
    && ls -l service.aot
USER 10001
ENV HIGHWATER_HEAP=256m SERVER_ADDRESS=0.0.0.0 SERVER_PORT=8080 \
    SPRING_CONFIG_ADDITIONALLOCATION=optional:file:/secrets/service/
EXPOSE 8080
ENTRYPOINT ["start", "service"]

FROM runtime AS connect-worker
COPY --chmod=0644 infrastructure/java/service.options java.options
COPY --from=build-services /layers/connect-worker/ ./
USER 10001
ENV HIGHWATER_HEAP=256m SERVER_ADDRESS=0.0.0.0 SERVER_PORT=8080
EXPOSE 8080
ENTRYPOINT ["start", "connect-worker"]

FROM runtime AS console
COPY --chmod=0644 infrastructure/java/console.options java.options
COPY --from=build-services /layers/console/ ./
USER 10001
ENV HIGHWATER_HEAP=128m SERVER_ADDRESS=0.0.0.0 SERVER_PORT=8080 \
    SPRING_CONFIG_ADDITIONALLOCATION=optional:file:/secrets/service/
EXPOSE 8080
ENTRYPOINT ["start", "console"]

# The trace viewer, as its makers publish it.
FROM maven:3.10-eclipse-temurin-25 AS download-zipkin
WORKDIR /zipkin
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    mvn --batch-mode --quiet dependency:3.11.0:copy -Dartifact=io.zipkin:zipkin-server:3.6.1:jar:slim -DoutputDirectory=.

FROM runtime AS zipkin
COPY --chmod=0644 infrastructure/java/service.options java.options
COPY --from=download-zipkin /zipkin/*.jar zipkin.jar
USER 10001
EXPOSE 9411
ENTRYPOINT ["java", "@java.options", "-Xmx256m", "-Dorg.slf4j.simpleLogger.log.io.micrometer=error", "-jar", "zipkin.jar"]

# Demo, load test and cluster check, for machines that have only Docker.
FROM runtime AS runner
COPY --from=build-services /layers/runner/ ./
COPY --chmod=0755 infrastructure/docker/highwater /usr/local/bin/
# An empty volume takes its owner from the folder that it is mounted on.
RUN install --directory --owner=10001 --group=10001 --mode=700 /secrets && cd /secrets \
    && install --directory --owner=10001 --group=10001 --mode=700 broker redis order-service inventory-service \
        payment-service saga-orchestrator notification-service notification-dead-letter-worker outbox-relay \
        order-insights connect-worker console
USER 10001
ENTRYPOINT ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx96m", "-jar", "runner.jar"]
CMD ["--help"]
