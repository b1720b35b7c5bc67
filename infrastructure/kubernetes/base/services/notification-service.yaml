apiVersion: apps/v1
kind: Deployment
metadata: {name: notification-service}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: notification-service}
  template:
    metadata:
      labels: {app.kubernetes.io/name: notification-service}
    spec:
      containers:
        - name: main
          image: highwater/notification-service
          args: []
          env:
            - {name: HIGHWATER_HEAP, value: "128m"}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 288Mi}
            limits: {memory: 512Mi}
          volumeMounts: []
      volumes:
        - {name: secrets, secret: {secretName: notification-service}}
---
apiVersion: v1
kind: Service
metadata: {name: notification-service}
spec:
  sessionAffinity: None
  selector: {app.kubernetes.io/name: notification-service}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: notification-service-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: notification-service}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: notification-service}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: notification-service}
