# For ../kubernetes/monitoring, because Kustomize reads no single file outside its folder.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: alerts
    files: [alerts.yml]
