# promtool test rules links.test.yml: the flow stops at one link, with all that follows from it. In five minutes one rule
# fires, and no other.
rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: a service is down
    interval: 15s
    input_series:
      - {series: 'up{job="services", service="payment-service"}', values: 0x24}
      - {series: 'saga_oldest_age_seconds{state="RUNNING"}', values: 0+15x24}
    promql_expr_test:
      - expr: group by (alertname, link) (last_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="ServiceDown", link="service"}', value: 1}]

  - name: the database is down
    interval: 15s
    input_series:
      - {series: 'highwater_relay_streaming{source="orders"}', values: 0x24}
      - {series: 'highwater_relay_waiting{source="orders", link="database"}', values: 1x24}
      - {series: 'highwater_consumer_paused{service="payment-service"}', values: 1x24}
      - {series: 'highwater_consumer_lag{service="payment-service", topic="payment_commands"}', values: 2000x24}
      - {series: 'hikaricp_connections_pending{service="order-service"}', values: 3x24}
      - {series: 'http_server_requests_seconds_count{service="order-service", uri="/orders", status="503"}', values: 0+9x24}
      - {series: 'saga_oldest_age_seconds{state="RUNNING"}', values: 0+15x24}
    promql_expr_test:
      - expr: group by (alertname, link) (last_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="DatabaseUnavailable", link="database"}', value: 1}]

  - name: a source of the relay is paused
    interval: 15s
    input_series:
      - {series: 'highwater_relay_streaming{source="orders"}', values: 0x24}
      - {series: 'highwater_relay_waiting{source="orders", link="source"}', values: 1x24}
      - {series: 'saga_oldest_age_seconds{state="RUNNING"}', values: 0+15x24}
    promql_expr_test:
      - expr: group by (alertname, link) (last_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="RelaySourcePaused", link="relay"}', value: 1}]

  - name: a topic is deleted, and its owner creates it again
    interval: 15s
    input_series:
      - {series: 'highwater_relay_streaming{source="orders"}', values: 0x1 1x22}
      - {series: 'highwater_relay_waiting{source="orders", link="topic"}', values: 1x1 0x22}
      - {series: 'highwater_topics_recreated_total{service="order-service", topic="orders_events"}', values: _x2 1x22}
    promql_expr_test:
      - expr: group by (alertname, link) (last_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="TopicRecreated", link="topic"}', value: 1}]

  - name: two brokers of three are down
    interval: 15s
    input_series:
      - {series: 'up{job="broker", service="broker-1"}', values: 1x24}
      - {series: 'up{job="broker", service="broker-2"}', values: 0x24}
      - {series: 'up{job="broker", service="broker-3"}', values: 0x24}
      - {series: 'highwater_controller_active{service="broker-1"}', values: 0x24}
      - {series: 'highwater_partitions_under_replicated{service="broker-1"}', values: 20x24}
      - {series: 'highwater_partitions_under_min_isr{service="broker-1"}', values: 20x24}
      - {series: 'highwater_partitions_leaderless{service="broker-1"}', values: 20x24}
      - {series: 'highwater_relay_streaming{source="orders"}', values: 0x24}
      - {series: 'highwater_relay_waiting{source="orders", link="broker"}', values: 1x24}
      - {series: 'highwater_relay_lag_seconds{source="orders"}', values: 0+15x24}
      - {series: 'highwater_consumer_paused{service="payment-service"}', values: 1x24}
      - {series: 'highwater_consumer_lag{service="payment-service", topic="payment_commands"}', values: 2000x24}
      - {series: 'saga_oldest_age_seconds{state="RUNNING"}', values: 0+15x24}
    promql_expr_test:
      - expr: group by (alertname, link) (last_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="NoController", link="broker"}', value: 1}]

  - name: a listener has stopped
    interval: 15s
    input_series:
      - {series: 'highwater_consumer_stopped{service="payment-service"}', values: 1x24}
      - {series: 'highwater_consumer_lag{service="payment-service", topic="payment_commands"}', values: 2000x24}
      - {series: 'saga_oldest_age_seconds{state="RUNNING"}', values: 0+15x24}
    promql_expr_test:
      - expr: group by (alertname, link) (last_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="ConsumerStopped", link="consumer"}', value: 1}]

  - name: a provider fails
    interval: 15s
    input_series:
      - {series: 'notification_provider_failing{channel="EMAIL"}', values: 1x24}
      - {series: 'notification_dlq_depth{status="DEAD_LETTERED"}', values: 0+1x24}
    promql_expr_test:
      - expr: group by (alertname, link, name) (last_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 5m
        exp_samples: [{labels: '{alertname="ProviderCut", link="provider", name="email"}', value: 1}]

  - name: one instance of two hangs, and another service has no container
    interval: 15s
    input_series:
      - {series: 'up{job="services", service="order-service", instance="a"}', values: 0x24}
      - {series: 'up{job="services", service="order-service", instance="b"}', values: 1x24}
      - {series: 'up{job="service-names", service="order-service"}', values: 0x24}
      - {series: 'up{job="service-names", service="payment-service"}', values: 0x24}
    promql_expr_test:
      - expr: count by (alertname, job, service) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="InstanceDown", job="services", service="order-service"}', value: 1}
          - {labels: '{alertname="ServiceDown", job="services", service="payment-service"}', value: 1}
