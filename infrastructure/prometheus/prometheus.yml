# What Prometheus scrapes, and how often. The alerts are in alerts.yml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: services
    metrics_path: /actuator/prometheus
    static_configs:
      - targets:
          - order-service:8080
          - inventory-service:8080
          - payment-service:8080
          - saga-orchestrator:8080
          - notification-service:8080
          - notification-dead-letter-worker:8080
          - outbox-relay:8080
          - order-insights:8080
    relabel_configs:
      - source_labels: [__address__]
        regex: ([^:]+):.*
        target_label: service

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
