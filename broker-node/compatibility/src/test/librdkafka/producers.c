// Transactional producers that take commands from standard input; the test class Driver lists them.
#include <librdkafka/rdkafka.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TIMEOUT_MS = 60000, MAX_PRODUCERS = 64 };

static const char *servers, *name;
static rd_kafka_resp_err_t delivery;

static void delivered(rd_kafka_t *producer, const rd_kafka_message_t *message, void *opaque) {
  delivery = message->err;
}

static rd_kafka_t *create(const char *id, const char *timeout_ms) {
  char transactional_id[128];
  snprintf(transactional_id, sizeof transactional_id, "%s-%s", name, id);
  rd_kafka_conf_t *settings = rd_kafka_conf_new();
  rd_kafka_conf_set(settings, "bootstrap.servers", servers, NULL, 0);
  rd_kafka_conf_set(settings, "transactional.id", transactional_id, NULL, 0);
  rd_kafka_conf_set(settings, "transaction.timeout.ms", timeout_ms, NULL, 0);
  rd_kafka_conf_set_dr_msg_cb(settings, delivered);
  rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, settings, NULL, 0);
  // Otherwise the first record may wait a second for its leader, which counts against its time-out.
  const struct rd_kafka_metadata *metadata;
  rd_kafka_metadata(producer, 0, rd_kafka_topic_new(producer, name, NULL), &metadata, TIMEOUT_MS);
  return producer;
}

static rd_kafka_error_t *send_record(rd_kafka_t *producer, int partition, char *value) {
  delivery = rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(name), RD_KAFKA_V_PARTITION(partition),
                               RD_KAFKA_V_VALUE(value, strlen(value)), RD_KAFKA_V_END);
  rd_kafka_flush(producer, TIMEOUT_MS);
  return delivery ? rd_kafka_error_new(delivery, NULL) : NULL;
}

static rd_kafka_error_t *send_offset(rd_kafka_t *producer, long offset) {
  rd_kafka_topic_partition_list_t *offsets = rd_kafka_topic_partition_list_new(1);
  rd_kafka_topic_partition_list_add(offsets, name, 0)->offset = offset;
  return rd_kafka_send_offsets_to_transaction(producer, offsets, rd_kafka_consumer_group_metadata_new(name), TIMEOUT_MS);
}

static rd_kafka_error_t *run(ENTRY *producer, const char *command, char *first, char *second) {
  if (!strcmp(command, "start")) return rd_kafka_init_transactions(producer->data = create(first, second), TIMEOUT_MS);
  if (!strcmp(command, "begin")) return rd_kafka_begin_transaction(producer->data);
  if (!strcmp(command, "send")) return send_record(producer->data, atoi(first), second);
  if (!strcmp(command, "offset")) return send_offset(producer->data, atol(first));
  if (!strcmp(command, "commit")) return rd_kafka_commit_transaction(producer->data, TIMEOUT_MS);
  return rd_kafka_abort_transaction(producer->data, TIMEOUT_MS);
}

int main(int count, char **arguments) {
  servers = arguments[1];
  name = arguments[2];
  hcreate(MAX_PRODUCERS);
  char line[128], producer[32], command[32], first[32], second[32];
  while (fgets(line, sizeof line, stdin)) {
    sscanf(line, "%31s %31s %31s %31s", producer, command, first, second);
    rd_kafka_error_t *error = run(hsearch((ENTRY){strdup(producer), NULL}, ENTER), command, first, second);
    puts(error ? rd_kafka_error_name(error) : "ok");
    fflush(stdout);
  }
}
