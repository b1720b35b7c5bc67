# Lets a service have several containers. Needs compose 2.24.4 or newer. Manual: docs/scaling.md
#   export COMPOSE_FILE=docker-compose.yml:docker-compose.scale.yml
#   docker compose up --wait --scale payment-service=2
# Two containers cannot publish one port, so Docker chooses: docker compose port --index 2 payment-service 8080
services:
  order-service:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]
  inventory-service:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]
  payment-service:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]
  saga-orchestrator:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]
  notification-service:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]
  notification-dead-letter-worker:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]

  # Each container of these two needs a volume of its own. An empty one is filled from the brokers.
  outbox-relay:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]
    volumes: [/data]
  order-insights:
    ports: !override ["${HIGHWATER_LISTEN_ADDRESS}::8080"]
    volumes: [/data]

  console:
    environment:
      HIGHWATER_CONSOLE_GREETING: |
        all healthy; the console is at http://localhost:${HIGHWATER_PORT_CONSOLE}; to place an order:
        curl $$(docker compose port order-service 8080)/orders -H 'Content-Type: application/json' -d '{"userId": "alice", "lines": [{"sku": "book", "quantity": 1}]}'
