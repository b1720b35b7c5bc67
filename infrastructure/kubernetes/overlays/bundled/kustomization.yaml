# The platform with its own brokers and PostgreSQL. Add your settings, replicas and patches here.
# This file is yours: './highwater new deployment' leaves it as it is.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: "highwater"
resources: [../../base]
