# What Prometheus scrapes, and how often. The alerts are in alerts.yml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  # A service's name has an address for each container that runs.
  - job_name: services
    metrics_path: /actuator/prometheus
    dns_sd_configs:
      - names: &services
          - order-service
          - inventory-service
          - payment-service
          - saga-orchestrator
          - notification-service
          - notification-dead-letter-worker
          - outbox-relay
          - order-insights
        type: A
        port: 8080
        refresh_interval: 5s
    relabel_configs:
      - {source_labels: [__meta_dns_name], target_label: service}

  # Only for `up`, because a service without any container has no target above.
  - job_name: service-names
    metrics_path: /actuator/prometheus
    params: {includedNames: [none]}
    static_configs:
      - targets: *services
    relabel_configs:
      - {source_labels: [__address__], target_label: service}
      - {source_labels: [service], target_label: __address__, replacement: "$1:8080"}

  # Found by their container names. With Apache Kafka as the broker these names do not exist.
  - job_name: broker
    dns_sd_configs:
      - names: [broker-1, broker-2, broker-3]
        type: A
        port: 9404
        refresh_interval: 5s
    relabel_configs:
      - source_labels: [__meta_dns_name]
        target_label: service
      - source_labels: [service]
        target_label: instance
        replacement: $1:9404
      # Strimzi's Kafka dashboard selects brokers by these labels.
      - {target_label: namespace, replacement: highwater}
      - {target_label: strimzi_io_cluster, replacement: highwater}
      - {target_label: strimzi_io_name, replacement: highwater-kafka}
      - {source_labels: [service], target_label: kubernetes_pod_name, replacement: highwater-$1}

  - job_name: prometheus
    static_configs:
      - targets: [localhost:9090]
    relabel_configs:
      - target_label: service
        replacement: prometheus
