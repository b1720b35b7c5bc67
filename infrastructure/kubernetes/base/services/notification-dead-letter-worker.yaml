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
          env:
            - {name: HIGHWATER_HEAP, value: 112m}
            - {name: HIGHWATER_NOTIFICATION_MODE, value: dead-letter-worker}
          resources:
            requests: {cpu: 30m, memory: 320Mi}
      volumes:
        - {name: secrets, secret: {secretName: notification-dead-letter-worker}}
---
apiVersion: v1
kind: Service
metadata: {name: notification-dead-letter-worker}
spec:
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
