apiVersion: apps/v1
kind: Deployment
metadata: {name: courier}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: courier}
  template:
    metadata:
      labels: {app.kubernetes.io/name: courier}
    spec:
      containers:
        - name: main
          image: highwater/courier
          env:
            - {name: HIGHWATER_HEAP, value: 128m}
          resources:
            requests: {cpu: 40m, memory: 320Mi}
      volumes:
        - {name: secrets, secret: {secretName: courier}}
---
apiVersion: v1
kind: Service
metadata: {name: courier}
spec:
  selector: {app.kubernetes.io/name: courier}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: courier-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: courier}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: courier}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: courier}
