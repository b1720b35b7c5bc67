# The alerts and dashboards rely on these job names, and on the label `service`.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  # NAME-pods has an address for each pod.
  - job_name: services
    metrics_path: /actuator/prometheus
    dns_sd_configs:
      - {names: &services [order-service-pods, inventory-service-pods, payment-service-pods, saga-orchestrator-pods, notification-service-pods, outbox-relay-pods, order-insights-pods, notification-dead-letter-worker-pods], type: A, port: 8080, refresh_interval: 5s}
    relabel_configs:
      - {source_labels: [__meta_dns_name], regex: (.*)-pods, target_label: service}

  # Only for `up`, because a service without any pod has no target above.
  - job_name: service-names
    metrics_path: /actuator/prometheus
    params: {includedNames: [none]}
    static_configs:
      - targets: *services
    relabel_configs:
      - {source_labels: [__address__], regex: (.*)-pods, target_label: service}
      - {source_labels: [__address__], target_label: __address__, replacement: "$1:8080"}

  # With Apache Kafka as the broker these names do not exist.
  - job_name: broker
    dns_sd_configs:
      - {names: [broker-1, broker-2, broker-3], type: A, port: 9404, refresh_interval: 5s}
    relabel_configs:
      - {source_labels: [__meta_dns_name], target_label: service}
      - {source_labels: [service], target_label: instance, replacement: "$1:9404"}
