apiVersion: apps/v1
kind: Deployment
metadata: {name: console}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: console}
  template:
    metadata:
      labels: {app.kubernetes.io/name: console}
    spec:
      containers:
        - name: main
          image: highwater/console
          args: []
          env:
            - {name: HIGHWATER_HEAP, value: "128m"}
            - {name: HIGHWATER_SERVICES_FILE, value: "/list/services.yml"}
            - {name: HIGHWATER_CONSOLE_INSTANCES_BY_DNS, value: "true"}
            - {name: HIGHWATER_CONSOLE_ORDER_SERVICE, value: "http://order-service-pods:8080"}
            - {name: HIGHWATER_CONSOLE_INVENTORY_SERVICE, value: "http://inventory-service-pods:8080"}
            - {name: HIGHWATER_CONSOLE_PAYMENT_SERVICE, value: "http://payment-service-pods:8080"}
            - {name: HIGHWATER_CONSOLE_SAGA_ORCHESTRATOR, value: "http://saga-orchestrator-pods:8080"}
            - {name: HIGHWATER_CONSOLE_NOTIFICATION_SERVICE, value: "http://notification-service-pods:8080"}
            - {name: HIGHWATER_CONSOLE_OUTBOX_RELAY, value: "http://outbox-relay-pods:8080"}
            - {name: HIGHWATER_CONSOLE_ORDER_INSIGHTS, value: "http://order-insights-pods:8080"}
            - {name: HIGHWATER_CONSOLE_NOTIFICATION_DEAD_LETTER_WORKER, value: "http://notification-dead-letter-worker-pods:8080"}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 288Mi}
            limits: {memory: 512Mi}
          volumeMounts: [{name: list, mountPath: /list, readOnly: true}]
      volumes:
        - {name: secrets, secret: {secretName: console}}
        - {name: list, configMap: {name: service-list}}
---
apiVersion: v1
kind: Service
metadata: {name: console}
spec:
  sessionAffinity: ClientIP
  selector: {app.kubernetes.io/name: console}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: console-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: console}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: console}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: console}
