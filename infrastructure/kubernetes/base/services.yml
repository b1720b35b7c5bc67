# The services of the platform. The runner, the relay, the console and the ACLs read this list.
# './highwater new service NAME' adds one. Manual: docs/services.md

order-service:
  port: 8081
  heap: 192m
  database: orders
  reads: [order_commands]
  writes: [orders_events]
  page: /orders?userId=alice

inventory-service:
  port: 8082
  heap: 96m
  database: inventory
  reads: [inventory_commands, orders_events]
  writes: [inventory_events, saga_replies]
  page: /stock

payment-service:
  port: 8083
  heap: 96m
  database: payments
  reads: [payment_commands]
  writes: [payment_events, saga_replies]
  page: /customers/alice/credit

saga-orchestrator:
  port: 8084
  heap: 112m
  database: sagas
  reads: [saga_replies, orders_events]
  writes: [order_commands, inventory_commands, payment_commands]
  label: saga
  page: /sagas

notification-service:
  port: 8085
  heap: 128m
  database: notifications
  redis: true
  reads: [orders_events]
  writes: [notifications_dlq, notifications_parked]
  page: /notifications?userId=alice

outbox-relay:
  port: 8087
  heap: 256m
  writes: [outbox_quarantine, outbox_quarantine_decisions, __outbox_positions]
  label: relay
  page: /actuator/relay

order-insights:
  port: 8088
  heap: 128m
  reads: [orders_events]
  prefix: order-insights-
  label: insights
  page: /insights

notification-dead-letter-worker:
  module: notification-service
  settings: {highwater.notification.mode: dead-letter-worker}
  port: 8086
  heap: 112m
  database: notifications
  redis: true
  reads: [notifications_dlq]
  writes: [notifications_dlq, notifications_parked]
  label: dead-letters
  page: /actuator/health

console:
  port: 8080
  heap: 128m

# Runs only with --connect.
connect-worker:
  port: 8089
  heap: 256m
  reads: [orders_events]
  prefix: connect-
  label: connect
  page: /connectors?expand=status
