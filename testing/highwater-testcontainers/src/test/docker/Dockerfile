# The broker's image from a jar that is already built: as the repository's Dockerfile makes it, without the learning run.
FROM eclipse-temurin:25-jre
RUN install --directory --owner=10001 --group=10001 /data /var/lib/kafka/data
WORKDIR /application
COPY bin/ /usr/local/bin/
COPY java.options broker-server.jar ./
USER 10001
ENV HIGHWATER_HEAP=128m HIGHWATER_DATA=/data
EXPOSE 9092 9404
ENTRYPOINT ["start", "broker-server", "--environment"]
