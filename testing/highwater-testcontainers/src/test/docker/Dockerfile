# Builds the broker's image from an existing jar, like the repository's Dockerfile but without the AOT training run.
FROM eclipse-temurin:25-jre
RUN install --directory --owner=10001 --group=10001 /data /var/lib/kafka/data
WORKDIR /application
COPY bin/ /usr/local/bin/
COPY java.options broker-server.jar ./
USER 10001
ENV HIGHWATER_HEAP=128m HIGHWATER_DATA=/data
EXPOSE 9092 9404
ENTRYPOINT ["start", "broker-server", "--environment"]
