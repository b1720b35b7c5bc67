# promtool test rules alerts.test.yml: tests of the alerts that are not obvious.
rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: a broker that disappeared together with its container
    interval: 15s
    input_series:
      - series: 'up{job="broker", service="broker-2", instance="broker-2:9404"}'
        values: 1x8 _x20
    alert_rule_test:
      - {alertname: BrokerDown, eval_time: 2m, exp_alerts: []}
      - alertname: BrokerDown
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, job: broker, service: broker-2, instance: "broker-2:9404"}
            exp_annotations:
              summary: broker-2 does not answer; the others go on without it, but not without another one
              look: the log of broker-2

  - name: no bundled broker, because Apache Kafka replaces it
    interval: 15s
    input_series:
      - series: 'up{job="services", service="order-service"}'
        values: 1x40
    alert_rule_test:
      - {alertname: BrokerDown, eval_time: 9m, exp_alerts: []}

  - name: one broker of three is down, then two
    interval: 15s
    input_series:
      - series: 'highwater_partitions_under_replicated{service="broker-1"}'
        values: 0x4 20x20
      - series: 'highwater_partitions_under_replicated{service="broker-2"}'
        values: 0x4 10x8 _x12
      - series: 'highwater_partitions_under_min_isr{service="broker-1"}'
        values: 0x12 20x12
      - series: 'highwater_controller_active{service="broker-1"}'
        values: 0x24
      - series: 'highwater_controller_active{service="broker-2"}'
        values: 1x12 stale
    alert_rule_test:
      - {alertname: PartitionsUnderReplicated, eval_time: 3m, exp_alerts: []}
      - alertname: PartitionsUnderReplicated
        eval_time: 3m15s
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 30 partitions lack a replica
              look: docs/broker/operations.md, A broker is down
      - {alertname: NoController, eval_time: 3m, exp_alerts: []}
      - alertname: NoController
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, link: broker}
            exp_annotations:
              summary: "no majority of the brokers: topics and leaders cannot change"
              look: docs/broker/operations.md, A broker is down

  - name: one broker waits for its vote, and another is cut off
    interval: 15s
    input_series:
      - {series: 'highwater_quorum_standing{service="broker-1", state="awaiting_vote"}', values: 1x4 0x8}
      - {series: 'highwater_quorum_standing{service="broker-2", state="no_quorum"}', values: 0x4 1x8}
    promql_expr_test:
      - expr: group by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: [{labels: '{alertname="VoterWithoutVote", service="broker-1"}', value: 1}]
      - expr: group by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: [{labels: '{alertname="BrokerOutsideQuorum", service="broker-2"}', value: 1}]

  - name: too few replicas are in sync, though the brokers have a majority
    interval: 15s
    input_series:
      - series: 'highwater_partitions_under_min_isr{service="broker-1"}'
        values: 0x12 20x12
      - series: 'highwater_controller_active{service="broker-1"}'
        values: 1x24
    alert_rule_test:
      - {alertname: PartitionsUnderMinIsr, eval_time: 3m15s, exp_alerts: []}
      - alertname: PartitionsUnderMinIsr
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: 20 partitions acknowledge nothing, because too few replicas are in sync
              look: docs/broker/operations.md, A broker is down

  - name: one request in ten fails
    interval: 15s
    input_series:
      - series: 'http_server_requests_seconds_count{service="order-service", uri="/orders", status="201"}'
        values: 0+9x40
      - series: 'http_server_requests_seconds_count{service="order-service", uri="/orders", status="503"}'
        values: 0+1x40
      - series: 'http_server_requests_seconds_count{service="saga-orchestrator", uri="/actuator/health", status="503"}'
        values: 0+9x40
      - series: 'http_server_requests_seconds_count{service="saga-orchestrator", uri="/sagas", status="200"}'
        values: 0+1x40
    alert_rule_test:
      - alertname: ServerErrors
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, service: order-service}
            exp_annotations:
              summary: order-service fails 10% of its requests
              look: the log of order-service

  - name: an order that does not end
    interval: 15s
    input_series:
      - series: 'saga_oldest_age_seconds{state="RUNNING"}'
        values: 0+15x40
      - series: 'saga_oldest_age_seconds{state="NEEDS_OPERATOR"}'
        values: 0+1000x40
    alert_rule_test:
      - {alertname: SagaStuck, eval_time: 2m, exp_alerts: []}
      - alertname: SagaStuck
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: a saga has been under way for 3m 0s
              look: "the console's page Sagas: its timeline says what it waits for"

  - name: a consumer that falls behind
    interval: 15s
    input_series:
      - series: 'highwater_consumer_lag{service="saga-orchestrator", group="saga-orchestrator", topic="saga_replies"}'
        values: 0+100x40
      - series: 'highwater_consumer_lag{service="saga-orchestrator", group="saga-orchestrator", topic="orders_events"}'
        values: 900x40
    alert_rule_test:
      - {alertname: ConsumerBehind, eval_time: 4m, exp_alerts: []}
      - alertname: ConsumerBehind
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, service: saga-orchestrator, topic: saga_replies}
            exp_annotations:
              summary: saga-orchestrator has 2000 records of saga_replies before it
              look: the log of saga-orchestrator

  - name: the first record that a service cannot handle, whose counter begins with it
    interval: 15s
    input_series:
      - series: 'highwater_consumer_dead_letters_total{service="payment-service", topic="payment_commands"}'
        values: _x20 1x300
    alert_rule_test:
      - {alertname: RecordsMovedAway, eval_time: 4m, exp_alerts: []}
      - alertname: RecordsMovedAway
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, service: payment-service, topic: payment_commands}
            exp_annotations:
              summary: payment-service could not handle 1 records of payment_commands
              look: docs/operations.md, Dead letters pile up
      - {alertname: RecordsMovedAway, eval_time: 75m, exp_alerts: []}

  - name: a damaged file, until the broker starts again
    interval: 15s
    input_series:
      - series: 'highwater_damaged_files_total{service="broker-1"}'
        values: 0x8 2x100 0x20
    alert_rule_test:
      - {alertname: BrokerFileDamaged, eval_time: 1m, exp_alerts: []}
      - alertname: BrokerFileDamaged
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, service: broker-1}
            exp_annotations:
              summary: broker-1 has found 2 damaged files since its start
              look: docs/broker/operations.md, A broker is down
      - {alertname: BrokerFileDamaged, eval_time: 30m, exp_alerts: []}

  - name: a disk that fills up, and is freed
    interval: 15s
    input_series:
      - series: 'highwater_log_directory_capacity_bytes{service="broker-1"}'
        values: 21474836480x60
      - series: 'highwater_log_directory_reserve_bytes{service="broker-1"}'
        values: 67108864x60
      - series: 'highwater_log_directory_free_bytes{service="broker-1"}'
        values: 4294967296x8 1073741824x15 60000000x7 4294967296x27
      - series: 'highwater_log_directory_full{service="broker-1"}'
        values: 0x24 1x7 0x27
    alert_rule_test:
      - {alertname: BrokerDiskLow, eval_time: 2m, exp_alerts: []}
      - alertname: BrokerDiskLow
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, service: broker-1}
            exp_annotations:
              summary: The disk of broker-1 has 1GiB left
              look: docs/broker/operations.md, A disk is full
      - {alertname: BrokerDiskFull, eval_time: 5m, exp_alerts: []}
      - alertname: BrokerDiskFull
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, service: broker-1}
            exp_annotations:
              summary: The disk of broker-1 is full and refuses producers
              look: docs/broker/operations.md, A disk is full
      - {alertname: BrokerDiskLow, eval_time: 12m, exp_alerts: []}
      - {alertname: BrokerDiskFull, eval_time: 12m, exp_alerts: []}

  - name: a limit that refuses clients once
    interval: 15s
    input_series:
      - series: 'highwater_limit_refusals_total{service="broker-1", limit="groups"}'
        values: 0x8 3x60
    alert_rule_test:
      - {alertname: BrokerLimitReached, eval_time: 1m, exp_alerts: []}
      - alertname: BrokerLimitReached
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, service: broker-1, limit: groups}
            exp_annotations:
              summary: The limit groups of broker-1 refuses clients
              look: docs/broker/operations.md, A broker is down
      - {alertname: BrokerLimitReached, eval_time: 10m, exp_alerts: []}

  - name: a certificate that expires in 14 days and 5 minutes, and is renewed
    interval: 15s
    input_series:
      - series: 'highwater_certificate_expiry_timestamp_seconds{service="broker-1", subject="CN=broker"}'
        values: 1209900x40 31536000x20
    alert_rule_test:
      - {alertname: BrokerCertificateExpires, eval_time: 4m, exp_alerts: []}
      - alertname: BrokerCertificateExpires
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, service: broker-1, subject: CN=broker}
            exp_annotations:
              summary: The certificate of CN=broker on broker-1 expires within 14 days
              look: docs/broker/operations.md, A broker is down
      - {alertname: BrokerCertificateExpires, eval_time: 12m, exp_alerts: []}

  - name: each source is held up at another link, which fires its own rule and no other; one has a standby
    interval: 15s
    input_series:
      - series: 'highwater_relay_streaming{source="orders"}'
        values: 0x12
      - series: 'highwater_relay_waiting{source="orders", link="source"}'
        values: 1x12
      - series: 'highwater_relay_streaming{source="inventory"}'
        values: 0x12
      - series: 'highwater_relay_waiting{source="inventory", link="database"}'
        values: 1x12
      - series: 'highwater_relay_streaming{source="payments"}'
        values: 0x12
      - series: 'highwater_relay_waiting{source="payments", link="outbox"}'
        values: 1x12
      - series: 'highwater_relay_streaming{source="sagas"}'
        values: 0x12
      - series: 'highwater_relay_waiting{source="sagas", link="topic"}'
        values: 1x12
      - series: 'highwater_relay_streaming{source="notifications"}'
        values: 0x12
      - series: 'highwater_relay_waiting{source="notifications", link="broker"}'
        values: 1x12
      - series: 'highwater_relay_streaming{source="returns"}'
        values: 0x12
      - series: 'highwater_relay_waiting{source="returns", link="engine"}'
        values: 1x12
      - series: 'highwater_relay_waiting{source="returns", link="database"}'
        values: 0x12
      - series: 'highwater_relay_lag_seconds{source="sagas"}'
        values: 0+15x12
      - series: 'highwater_relay_streaming{source="loyalty", instance="a"}'
        values: 1x12
      - series: 'highwater_relay_lag_seconds{source="loyalty", instance="a"}'
        values: 0x12
      - series: 'highwater_relay_streaming{source="loyalty", instance="b"}'
        values: 0x12
      - series: 'highwater_relay_waiting{source="loyalty", instance="b", link="standby"}'
        values: 1x12
    alert_rule_test:
      - alertname: RelaySourcePaused
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, link: relay, source: orders}
            exp_annotations:
              summary: an operator has paused the relay's source orders
              look: docs/operations.md, The relay waits
      - alertname: DatabaseUnavailable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, link: database, source: inventory}
            exp_annotations:
              summary: the database of inventory is down, refuses the relay, or makes it wait for a transaction
              look: docs/operations.md, The relay waits
      - alertname: RelayOutboxBroken
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, link: relay, source: payments}
            exp_annotations:
              summary: the outbox of payments lacks its table, its publication or a privilege
              look: docs/operations.md, The relay waits
      - alertname: RelayWaitsForTopic
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, link: topic, source: sagas}
            exp_annotations:
              summary: the rows of sagas wait for a topic that is missing or forbidden
              look: docs/operations.md, The relay waits
      - alertname: RelayWaitsForBroker
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, link: broker, source: notifications}
            exp_annotations:
              summary: the rows of notifications wait for the broker
              look: docs/operations.md, The relay waits
      - alertname: RelayStopped
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, link: relay, source: returns}
            exp_annotations:
              summary: no rows flow from the outbox of returns
              look: docs/operations.md, The relay waits
      - {alertname: RelayBehind, eval_time: 2m, exp_alerts: []}

  - name: a heal at the start of the relay
    interval: 15s
    input_series:
      - series: 'highwater_relay_heals_total{source="orders"}'
        values: 1x300
      - series: 'highwater_relay_heals_total{source="sagas"}'
        values: 0x300
    alert_rule_test:
      - alertname: RelayHealed
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, source: orders}
            exp_annotations:
              summary: the stream of orders may have had a gap, which the relay fills from the table
              look: docs/operations.md, The stream had a gap
      - {alertname: RelayHealed, eval_time: 70m, exp_alerts: []}

  - name: quarantined rows alert until they are settled, and are counted once by two relays
    interval: 15s
    input_series:
      - series: 'highwater_relay_quarantine_open{instance="a"}'
        values: 3x8 0x8
      - series: 'highwater_relay_quarantine_open{instance="b"}'
        values: 3x8 0x8
      - series: 'highwater_relay_quarantined_total{instance="a", source="orders"}'
        values: 3x16
    alert_rule_test:
      - alertname: RowsPutAside
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 3 outbox rows could not be published and wait for an operator
              look: docs/operations.md, Rows are in the quarantine
      - {alertname: RowsPutAside, eval_time: 3m, exp_alerts: []}

  - name: quarantined rows of a relay that may not read the quarantine
    interval: 15s
    input_series:
      - series: 'highwater_relay_quarantine_open{instance="a"}'
        values: NaN NaN NaN NaN NaN
      - series: 'highwater_relay_quarantined_total{instance="a", source="orders"}'
        values: 2x4
    alert_rule_test:
      - alertname: RowsPutAside
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 2 outbox rows could not be published and wait for an operator
              look: docs/operations.md, Rows are in the quarantine

  - name: scheduled messages are late for a moment, and then for long
    interval: 30s
    input_series:
      - series: 'highwater_outbox_scheduled_overdue_seconds{service="order-service", instance="a"}'
        values: 0 90 0 0 120x5 0x5
      - series: 'highwater_outbox_scheduled_overdue_seconds{service="order-service", instance="b"}'
        values: 0 90 0 0 119x5 0x5
    alert_rule_test:
      - {alertname: ScheduledMessagesOverdue, eval_time: 90s, exp_alerts: []}
      - alertname: ScheduledMessagesOverdue
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, service: order-service}
            exp_annotations:
              summary: a scheduled message of order-service is 2m 0s overdue
              look: docs/patterns/scheduled-messages.md, Messages are overdue
      - {alertname: ScheduledMessagesOverdue, eval_time: 6m, exp_alerts: []}

  - name: a listener has missed records, and does so again later
    interval: 1m
    input_series:
      - series: 'highwater_consumer_lost_offsets_total{group="notification-service", topic="orders_events", cause="deleted"}'
        values: _x2 30x80 45x10
    alert_rule_test:
      - {alertname: ConsumerLostRecords, eval_time: 1m, exp_alerts: []}
      - alertname: ConsumerLostRecords
        eval_time: 3m
        exp_alerts: &lost
          - exp_labels: {severity: critical, group: notification-service, topic: orders_events}
            exp_annotations:
              summary: the group notification-service has lost its position in orders_events, and may have missed records
              look: docs/operations.md, A listener has missed records
      - {alertname: ConsumerLostRecords, eval_time: 70m, exp_alerts: []}
      - {alertname: ConsumerLostRecords, eval_time: 85m, exp_alerts: *lost}

  - name: a deleted topic, and a listener that has stopped
    interval: 15s
    input_series:
      - series: 'highwater_topics_recreated_total{service="order-service", topic="orders_events"}'
        values: _x8 1x300
      - series: 'highwater_consumer_stopped{service="payment-service"}'
        values: 0x8 1x20
    alert_rule_test:
      - {alertname: TopicRecreated, eval_time: 1m, exp_alerts: []}
      - alertname: TopicRecreated
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, link: topic, topic: orders_events}
            exp_annotations:
              summary: topic orders_events was deleted; its owner has created it again, empty
              look: docs/operations.md, A topic was deleted
      - {alertname: TopicRecreated, eval_time: 70m, exp_alerts: []}
      - {alertname: ConsumerStopped, eval_time: 2m, exp_alerts: []}
      - alertname: ConsumerStopped
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, link: consumer, service: payment-service}
            exp_annotations:
              summary: a listener of payment-service has stopped or cannot start
              look: its /actuator/health, components.listeners

  - name: an object store that is down
    interval: 1m
    input_series:
      - {series: 'highwater_remote_stalled{service="broker-1"}', values: 0x2 3x10}
      - {series: 'highwater_stalled_parts{service="broker-1"}', values: 0x2 3x10}
      - {series: 'highwater_remote_read_errors_total{service="broker-1"}', values: 0x5 1x7}
      - {series: 'highwater_remote_unknown_folders{service="broker-1"}', values: 0x2 2x10}
    alert_rule_test:
      - {alertname: TieredStorageStalled, eval_time: 4m, exp_alerts: []}
      - {alertname: TieredFoldersUnknown, eval_time: 4m, exp_alerts: []}
      - {alertname: TieredHistoryUnreadable, eval_time: 4m, exp_alerts: []}
      - {alertname: BrokerPartsStalled, eval_time: 8m, exp_alerts: []}
      - alertname: TieredStorageStalled
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, service: broker-1}
            exp_annotations:
              summary: broker-1 cannot move history to the object store, so its disk fills
              look: docs/broker/tiered-storage.md, When something fails
      - alertname: TieredFoldersUnknown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, service: broker-1}
            exp_annotations:
              summary: broker-1 has found 2 folders in the object store that belong to no partition
              look: docs/broker/tiered-storage.md, Backup and restore
      - alertname: TieredHistoryUnreadable
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, service: broker-1}
            exp_annotations:
              summary: broker-1 could not read history from the object store
              look: docs/broker/tiered-storage.md, When something fails

  - name: a rush is no server error
    interval: 15s
    input_series:
      - {series: 'order_admission_refused_total{service="order-service"}', values: 0+1500x16 24000x16}
      - {series: 'http_server_requests_seconds_count{service="order-service", status="503"}', values: 0+1500x16 24000x16}
      - {series: 'http_server_requests_seconds_count{service="payment-service", status="503"}', values: 0+15x32}
    alert_rule_test:
      - alertname: OrdersRefused
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, service: order-service}
            exp_annotations:
              summary: admission control refuses 100 orders a second
              look: docs/operations.md, Orders are refused
      - alertname: ServerErrors
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, service: payment-service}
            exp_annotations:
              summary: payment-service fails 100% of its requests
              look: the log of payment-service
      - {alertname: OrdersRefused, eval_time: 6m, exp_alerts: []}
