# For ../kubernetes/monitoring, because Kustomize reads no single file outside its folder.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: dashboards
    files: [@dashboards@]
  - name: grafana-providers
    files: [provisioning/dashboards/highwater.yml]
  - name: grafana-datasources
    files: [provisioning/datasources/prometheus.yml]
