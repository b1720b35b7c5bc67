apiVersion: v1
kind: Service
metadata: {name: broker}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: broker}
  ports: [{name: kafka, port: 9092}]
---
# Each broker has an address that outlives its pod, so nobody waits for a DNS cache after a restart. A broker must be
# reached before it is ready: it needs the others to get there.
apiVersion: v1
kind: Service
metadata: {name: broker-1}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: broker-1}
  ports: [{name: kafka, port: 9092}, {name: http, port: 9404}]
---
apiVersion: v1
kind: Service
metadata: {name: broker-2}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: broker-2}
  ports: [{name: kafka, port: 9092}, {name: http, port: 9404}]
---
apiVersion: v1
kind: Service
metadata: {name: broker-3}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: broker-3}
  ports: [{name: kafka, port: 9092}, {name: http, port: 9404}]
