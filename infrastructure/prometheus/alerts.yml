# Each alert has a summary of the problem, and in `look` where to look first.
#
# An alert with the label `link` names the link at which the flow stops: service, database, relay, topic, broker, consumer
# or provider. What only follows from that stays silent meanwhile (`unless … ALERTS`), and has a longer `for` than its cause.
groups:
  - name: processes
    rules:
      - alert: ServiceDown
        expr: max by (service) (up{job=~"services|service-names"}) == 0
        for: 30s
        labels: {severity: critical, link: service, job: services}
        annotations:
          summary: "{{ $labels.service }} does not answer"
          look: "the log of {{ $labels.service }}"

      - alert: InstanceDown
        expr: up{job="services"} == 0 and on (service) up{job="services"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} at {{ $labels.instance }} does not answer; its other instances go on"
          look: "the log of {{ $labels.service }}"

      # A stopped container loses its name and disappears from the targets. So a broker that was up within the last hour
      # counts too.
      - alert: BrokerDown
        expr: >-
          (up{job="broker"} == 0 or (last_over_time(up{job="broker"}[1h]) unless up{job="broker"}))
          unless on () ALERTS{alertstate="firing", alertname="NoController"}
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} does not answer; the others go on without it, but not without another one"
          look: "the log of {{ $labels.service }}"

      # Measured by the relay, which asks every database every few seconds.
      - alert: DatabaseUnavailable
        expr: max by (source) (highwater_relay_waiting{link="database"}) == 1
        for: 30s
        labels: {severity: critical, link: database}
        annotations:
          summary: "the database of {{ $labels.source }} is down, refuses the relay, or makes it wait for a transaction"
          look: "docs/operations.md, The relay waits"

      - alert: HeapNearlyFull
        expr: jvm_memory_usage_after_gc > 0.9
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} keeps {{ $value | humanizePercentage }} of its heap after a collection"
          look: "HIGHWATER_HEAP_… in .env"

      - alert: DatabasePoolExhausted
        expr: hikaricp_connections_pending > 0 unless on () ALERTS{alertstate="firing", link="database"}
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: {{ $value }} threads wait for a database connection"
          look: "slow statements in PostgreSQL, spring.datasource.hikari.maximum-pool-size"

      # Requests that admission control refuses are no errors, and have their own alert.
      - alert: ServerErrors
        expr: >-
          (sum by (service) (rate(http_server_requests_seconds_count{status=~"5..", uri!~"/actuator.*"}[2m]))
          - sum by (service) (rate(order_admission_refused_total[2m]))
          or sum by (service) (rate(http_server_requests_seconds_count{status=~"5..", uri!~"/actuator.*"}[2m])))
          / sum by (service) (rate(http_server_requests_seconds_count{uri!~"/actuator.*"}[2m])) > 0.05
          unless on () ALERTS{alertstate="firing", link="database"}
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} fails {{ $value | humanizePercentage }} of its requests"
          look: "the log of {{ $labels.service }}"

  - name: sagas
    rules:
      - alert: SagaStuck
        expr: >-
          max(saga_oldest_age_seconds{state=~"RUNNING|COMPENSATING"}) > 120
          unless on () ALERTS{alertstate="firing", link=~"service|database|relay|broker|consumer"}
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "a saga has been under way for {{ $value | humanizeDuration }}"
          look: "the console's page Sagas: its timeline says what it waits for"

      - alert: SagaNeedsOperator
        expr: max without (instance) (saga_active{state="NEEDS_OPERATOR"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} sagas wait for a person to decide"
          look: "the console's page Attention"

  - name: messages
    rules:
      - alert: RelaySourcePaused
        expr: max by (source) (highwater_relay_waiting{link="source"}) == 1
        for: 1m
        labels: {severity: critical, link: relay}
        annotations:
          summary: "an operator has paused the relay's source {{ $labels.source }}"
          look: "docs/operations.md, The relay waits"

      - alert: RelayOutboxBroken
        expr: max by (source) (highwater_relay_waiting{link="outbox"}) == 1
        for: 1m
        labels: {severity: critical, link: relay}
        annotations:
          summary: "the outbox of {{ $labels.source }} lacks its table, its publication or a privilege"
          look: "docs/operations.md, The relay waits"

      - alert: RelayWaitsForTopic
        expr: max by (source) (highwater_relay_waiting{link="topic"}) == 1
        for: 30s
        labels: {severity: critical, link: topic}
        annotations:
          summary: "the rows of {{ $labels.source }} wait for a topic that is missing or forbidden"
          look: "docs/operations.md, The relay waits"

      - alert: RelayWaitsForBroker
        expr: >-
          max by (source) (highwater_relay_waiting{link="broker"}) == 1
          unless on () ALERTS{alertstate="firing", alertname="NoController"}
        for: 1m
        labels: {severity: critical, link: broker}
        annotations:
          summary: "the rows of {{ $labels.source }} wait for the broker"
          look: "docs/operations.md, The relay waits"

      # What the rules above do not name. A standby beside a relay that streams is no alert.
      - alert: RelayStopped
        expr: >-
          max by (source) (highwater_relay_streaming) == 0
          unless on (source) highwater_relay_waiting{link!~"engine|standby|conflict"} == 1
        for: 1m
        labels: {severity: critical, link: relay}
        annotations:
          summary: "no rows flow from the outbox of {{ $labels.source }}"
          look: "docs/operations.md, The relay waits"

      # A backfill at the start of the relay comes before the first scrape, which increase() does not see.
      - alert: RelayHealed
        expr: increase(highwater_relay_heals_total[1h]) > 0 or (highwater_relay_heals_total > 0 unless highwater_relay_heals_total offset 1h)
        labels: {severity: warning}
        annotations:
          summary: "the stream of {{ $labels.source }} may have had a gap, which the relay fills from the table"
          look: "docs/operations.md, The stream had a gap"

      - alert: RelayBehind
        expr: highwater_relay_lag_seconds > 30 unless ignoring (link) highwater_relay_waiting == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "events of {{ $labels.source }} reach the broker {{ $value | humanizeDuration }} late"
          look: "GET /actuator/relay of the outbox-relay; is the broker slow?"

      - alert: WriteAheadLogPilesUp
        expr: highwater_relay_lag_bytes > 512 * 1024 * 1024
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "PostgreSQL keeps {{ $value | humanize1024 }}B of its log for the relay of {{ $labels.source }}"
          look: "the relay; at max_slot_wal_keep_size PostgreSQL gives the slot up"

      # Every relay counts the open rows of all relays. One that may not read the quarantine counts what it has put there.
      - alert: RowsPutAside
        expr: (max(highwater_relay_quarantine_open >= 0) or sum(highwater_relay_quarantined_total)) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} outbox rows could not be published and wait for an operator"
          look: "docs/operations.md, Rows are in the quarantine"

      - alert: ScheduledMessagesOverdue
        expr: >-
          max by (service) (highwater_outbox_scheduled_overdue_seconds) > 60
          unless on () ALERTS{alertstate="firing", link="database"}
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "a scheduled message of {{ $labels.service }} is {{ $value | humanizeDuration }} overdue"
          look: "docs/patterns/scheduled-messages.md, Messages are overdue"

      # The counter of a topic starts at 1, which increase() does not see.
      - alert: TopicRecreated
        expr: >-
          sum by (topic) (increase(highwater_topics_recreated_total[1h])) > 0
          or sum by (topic) (highwater_topics_recreated_total unless highwater_topics_recreated_total offset 1h) > 0
        labels: {severity: critical, link: topic}
        annotations:
          summary: "topic {{ $labels.topic }} was deleted; its owner has created it again, empty"
          look: "docs/operations.md, A topic was deleted"

      - alert: ConsumerStopped
        expr: max by (service) (highwater_consumer_stopped) > 0
        for: 30s
        labels: {severity: critical, link: consumer}
        annotations:
          summary: "a listener of {{ $labels.service }} has stopped or cannot start"
          look: "its /actuator/health, components.listeners"

      # Measured by the consumers, so it works with any broker.
      - alert: ConsumerBehind
        expr: >-
          sum by (service, topic) (highwater_consumer_lag) > 1000
          unless on (service) ALERTS{alertstate="firing", link="consumer"}
          unless on () ALERTS{alertstate="firing", link=~"database|broker"}
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} has {{ $value }} records of {{ $labels.topic }} before it"
          look: "the log of {{ $labels.service }}"

      - alert: ConsumerPaused
        expr: max by (service) (highwater_consumer_paused) == 1 unless on () ALERTS{alertstate="firing", link=~"database|broker"}
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} reads nothing, because its database, the broker or another server is down"
          look: "its /actuator/health; it goes on by itself"

      # The counter of a topic starts at 1 with its first record, which increase() does not see.
      - alert: RecordsMovedAway
        expr: >-
          sum by (service, topic) (increase(highwater_consumer_dead_letters_total[1h])) > 0
          or sum by (service, topic) (highwater_consumer_dead_letters_total unless highwater_consumer_dead_letters_total offset 1h) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} could not handle {{ $value | printf \"%.0f\" }} records of {{ $labels.topic }}"
          look: "docs/operations.md, Dead letters pile up"

      # The counter starts with its first loss, which increase() does not see.
      - alert: ConsumerLostRecords
        expr: >-
          sum by (group, topic) (increase(highwater_consumer_lost_offsets_total[1h])) > 0
          or sum by (group, topic) (highwater_consumer_lost_offsets_total unless highwater_consumer_lost_offsets_total offset 1h) > 0
        labels: {severity: critical}
        annotations:
          summary: "the group {{ $labels.group }} has lost its position in {{ $labels.topic }}, and may have missed records"
          look: "docs/operations.md, A listener has missed records"

      # Measured by the leaders, so it works while the missing broker cannot answer.
      - alert: PartitionsUnderReplicated
        expr: sum(highwater_partitions_under_replicated) > 0 unless on () ALERTS{alertstate="firing", alertname="NoController"}
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions lack a replica"
          look: "docs/broker/operations.md, A broker is down"

      - alert: PartitionsUnderMinIsr
        expr: sum(highwater_partitions_under_min_isr) > 0 unless on () ALERTS{alertstate="firing", alertname="NoController"}
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions acknowledge nothing, because too few replicas are in sync"
          look: "docs/broker/operations.md, A broker is down"

      - alert: PartitionsLeaderless
        expr: max(highwater_partitions_leaderless) > 0 unless on () ALERTS{alertstate="firing", alertname="NoController"}
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions can neither be read nor written"
          look: "docs/broker/operations.md, A broker is down"

      - alert: NoController
        expr: sum(highwater_controller_active) == 0
        for: 15s
        labels: {severity: critical, link: broker}
        annotations:
          summary: "no majority of the brokers: topics and leaders cannot change"
          look: "docs/broker/operations.md, A broker is down"

      - alert: BrokerOutsideQuorum
        expr: highwater_quorum_standing{state="no_quorum"} == 1 unless on () ALERTS{alertstate="firing", alertname="NoController"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} does not reach the leader of the quorum"
          look: "docs/broker/operations.md, A broker is down"

      - alert: VoterWithoutVote
        expr: highwater_quorum_standing{state="awaiting_vote"} == 1
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} has a new disk and no vote yet: keep the other voters running"
          look: "docs/broker/operations.md, Replacing a disk"

      - alert: AcknowledgedRecordsLost
        expr: sum by (service) (increase(highwater_replica_lost_records_total[1h])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} gave up {{ $value | printf \"%.0f\" }} acknowledged records to an unclean election"
          look: "docs/broker/operations.md, A broker is down"

      - alert: PartitionsOffline
        expr: highwater_partitions_offline > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions are offline because their disk failed"
          look: "the log of {{ $labels.service }}"

      - alert: BrokerDiskLow
        expr: highwater_log_directory_free_bytes < 0.1 * highwater_log_directory_capacity_bytes or highwater_log_directory_free_bytes < 2 * highwater_log_directory_reserve_bytes
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.service }} has {{ $value | humanize1024 }}B left"
          look: "docs/broker/operations.md, A disk is full"

      - alert: BrokerDiskFull
        expr: max_over_time(highwater_log_directory_full[1m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.service }} is full and refuses producers"
          look: "docs/broker/operations.md, A disk is full"

      - alert: BrokerPartsStalled
        expr: highwater_stalled_parts > 0 unless highwater_stalled_parts == highwater_remote_stalled
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} coordinators or replicas of {{ $labels.service }} could not load or go on"
          look: "docs/broker/operations.md, A broker is down"

      - alert: BrokerFileDamaged
        expr: highwater_damaged_files_total > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} has found {{ $value }} damaged files since its start"
          look: "docs/broker/operations.md, A broker is down"

      - alert: BrokerLimitReached
        expr: increase(highwater_limit_refusals_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The limit {{ $labels.limit }} of {{ $labels.service }} refuses clients"
          look: "docs/broker/operations.md, A broker is down"

      - alert: BrokerCertificateExpires
        expr: highwater_certificate_expiry_timestamp_seconds - time() < 14 * 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.subject }} on {{ $labels.service }} expires within 14 days"
          look: "docs/broker/operations.md, A broker is down"

      - alert: TieredStorageStalled
        expr: highwater_remote_stalled > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} cannot move history to the object store, so its disk fills"
          look: "docs/broker/tiered-storage.md, When something fails"

      - alert: TieredFoldersUnknown
        expr: highwater_remote_unknown_folders > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} has found {{ $value }} folders in the object store that belong to no partition"
          look: "docs/broker/tiered-storage.md, Backup and restore"

      - alert: TieredHistoryUnreadable
        expr: increase(highwater_remote_read_errors_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} could not read history from the object store"
          look: "docs/broker/tiered-storage.md, When something fails"

      - alert: SlowDisk
        expr: histogram_quantile(0.99, sum by (le) (rate(highwater_log_flush_seconds_bucket[5m]))) > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "one flush in a hundred takes longer than {{ $value | humanizeDuration }}"
          look: "what else writes to this disk"

  # The sample application. './highwater new deployment' gives a project only what is above this line.
  - name: orders
    rules:
      # Also while a link is down, because customers notice it.
      - alert: OrdersRefused
        expr: sum by (service) (rate(order_admission_refused_total[1m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "admission control refuses {{ $value | humanize }} orders a second"
          look: "docs/operations.md, Orders are refused"

      - alert: NotificationsParked
        expr: max(notification_dlq_depth{status="PARKED"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} notifications were given up"
          look: "GET /dlq?status=PARKED of the notification-service"

      # The circuit itself is open for seconds at a time, between its trials.
      - alert: ProviderCut
        expr: max by (channel) (notification_provider_failing) == 1
        for: 1m
        labels: {severity: warning, link: provider, name: "{{ $labels.channel | toLower }}"}
        annotations:
          summary: "the provider of {{ $labels.channel }} fails so often that its circuit opens; messages wait"
          look: "the provider; GET /notifications?status=RETRYING of the notification-service"
