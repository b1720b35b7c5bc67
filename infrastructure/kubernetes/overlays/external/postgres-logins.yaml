# Each service gets only the password of its own role.
apiVersion: apps/v1
kind: Deployment
metadata: {name: order-service}
spec:
  template:
    spec:
      containers:
        - name: main
          env:
            - name: SPRING_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres-logins, key: orders}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: inventory-service}
spec:
  template:
    spec:
      containers:
        - name: main
          env:
            - name: SPRING_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres-logins, key: inventory}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: payment-service}
spec:
  template:
    spec:
      containers:
        - name: main
          env:
            - name: SPRING_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres-logins, key: payments}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: saga-orchestrator}
spec:
  template:
    spec:
      containers:
        - name: main
          env:
            - name: SPRING_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres-logins, key: sagas}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notification-service}
spec:
  template:
    spec:
      containers:
        - name: main
          env:
            - name: SPRING_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres-logins, key: notifications}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notification-dead-letter-worker}
spec:
  template:
    spec:
      containers:
        - name: main
          env:
            - name: SPRING_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres-logins, key: notifications}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: outbox-relay}
spec:
  template:
    spec:
      containers:
        - name: main
          env:
            - name: HIGHWATER_RELAY_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres-logins, key: relay}
