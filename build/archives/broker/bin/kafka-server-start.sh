#!/bin/sh
# Starts the broker. Options of the JVM come from KAFKA_HEAP_OPTS, KAFKA_JMX_OPTS and KAFKA_OPTS.
set -eu
home=$(cd "$(dirname "$0")/.." && pwd)
if [ $# -eq 0 ]; then
  echo "usage: $0 [-daemon] server.properties [--override key=value ...]" >&2
  exit 1
fi
. "$home/lib/find-java.sh"
daemon=false
if [ "$1" = -daemon ]; then
  daemon=true
  shift
fi
# The options may be several words each.
# shellcheck disable=SC2086
set -- "$java" "@$home/lib/broker.options" ${KAFKA_HEAP_OPTS:--Xmx1g} ${KAFKA_JMX_OPTS:-} ${KAFKA_OPTS:-} -jar "$home/lib/broker-server.jar" "$@"
$daemon || exec "$@"
mkdir -p "${LOG_DIR:=$home/logs}"
nohup "$@" >"$LOG_DIR/server.out" 2>&1 </dev/null &
echo "started with pid $!; its output is in $LOG_DIR/server.out"
