# One server without a standby. For more, run PostgreSQL with an operator, and use the component `external-postgres`.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres}
spec:
  serviceName: postgres
  selector:
    matchLabels: {app.kubernetes.io/name: postgres}
  template:
    metadata:
      labels: {app.kubernetes.io/name: postgres}
    spec:
      terminationGracePeriodSeconds: 60
      # The image's user postgres.
      securityContext: {runAsUser: 999, runAsGroup: 999}
      containers:
        - name: main
          image: postgres:18
          args:
            - postgres
            - -c
            - config_file=/etc/postgresql/postgresql.conf
            - -c
            - listen_addresses=*
            - -c
            - unix_socket_directories=/var/run/postgresql
          env:
            # Also the loopback address needs a password: port-forward and the proxy of a service mesh come from there.
            - {name: POSTGRES_INITDB_ARGS, value: --auth-local=trust --auth-host=scram-sha-256 --no-instructions}
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef: {name: postgres, key: password}
          ports:
            - {name: postgres, containerPort: 5432}
          # The server listens only on its socket while it sets itself up. The runner then creates the databases.
          # There is no liveness probe: a restart does not shorten a recovery.
          readinessProbe:
            exec:
              command: [pg_isready, -h, 127.0.0.1]
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            requests: {cpu: 150m, memory: 384Mi}
            limits: {memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql}
            - {name: socket, mountPath: /var/run/postgresql}
            - {name: settings, mountPath: /etc/postgresql/postgresql.conf, subPath: postgresql.conf, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: socket, emptyDir: {}}
        - {name: settings, configMap: {name: postgres-settings}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: v1
kind: Service
metadata: {name: postgres}
spec:
  selector: {app.kubernetes.io/name: postgres}
  ports: [{name: postgres, port: 5432}]
