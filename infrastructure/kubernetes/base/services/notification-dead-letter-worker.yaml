apiVersion: apps/v1
kind: Deployment
metadata: {name: notification-dead-letter-worker}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: notification-dead-letter-worker}
  template:
    metadata:
      labels: {app.kubernetes.io/name: notification-dead-letter-worker}
    spec:
      containers:
        - name: main
          image: highwater/notification-service
          args: ["--highwater.notification.mode=dead-letter-worker"]
          env:
            - {name: HIGHWATER_HEAP, value: "112m"}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 272Mi}
            limits: {memory: 512Mi}
          volumeMounts: []
      volumes:
        - {name: secrets, secret: {secretName: notification-dead-letter-worker}}
---
apiVersion: v1
kind: Service
metadata: {name: notification-dead-letter-worker}
spec:
  sessionAffinity: None
  selector: {app.kubernetes.io/name: notification-dead-letter-worker}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: notification-dead-letter-worker-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: notification-dead-letter-worker}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: notification-dead-letter-worker}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: notification-dead-letter-worker}
