# The image of a service, from the jar that 'mvn package' has built.
FROM eclipse-temurin:25-jre AS extract
ARG SERVICE
COPY ${SERVICE}/target/${SERVICE}.jar /service.jar
# From the executable jar, virtual threads can deadlock while they load classes: spring-boot issue 51463.
RUN java -Djarmode=tools -jar /service.jar extract --layers --destination /layers && chmod -R a+rX /layers

FROM eclipse-temurin:25-jre
WORKDIR /application
COPY --from=extract /layers/dependencies/ ./
COPY --from=extract /layers/snapshot-dependencies/ ./
COPY --from=extract /layers/application/ ./
USER 10001
ENV HIGHWATER_HEAP=256m SERVER_ADDRESS=0.0.0.0 SERVER_PORT=8080
ENTRYPOINT ["sh", "-c", "exec java -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError -Xmx$HIGHWATER_HEAP -jar service.jar \"$@\"", "java"]
