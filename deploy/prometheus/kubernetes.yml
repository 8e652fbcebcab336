# For a Prometheus in the same namespace as deploy/kubernetes. From another namespace, use NAME.NAMESPACE.svc.
# Each job scrapes every pod of a headless Service, including pods that are not ready, over IPv4 or IPv6.
# The alerts need one job per cluster, with a name that starts with "gossip". Remove the jobs that you do not need.
global:
  scrape_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  # gossip.yaml
  - job_name: gossip
    metrics_path: /metrics
    dns_sd_configs:
      - {names: [gossip], type: A, port: 8080, refresh_interval: 15s}
      - {names: [gossip], type: AAAA, port: 8080, refresh_interval: 15s}
  # clustered/vertx.yaml
  - job_name: gossip-shop
    metrics_path: /metrics
    dns_sd_configs:
      - {names: [shop-metrics], type: A, port: 8081, refresh_interval: 15s}
      - {names: [shop-metrics], type: AAAA, port: 8081, refresh_interval: 15s}
  # clustered/statefulset.yaml
  - job_name: gossip-orders
    metrics_path: /metrics
    dns_sd_configs:
      - {names: [orders-metrics], type: A, port: 8081, refresh_interval: 15s}
      - {names: [orders-metrics], type: AAAA, port: 8081, refresh_interval: 15s}
  # member/storefront.yaml or shared-data/storefront.yaml
  - job_name: gossip-storefront
    metrics_path: /metrics
    dns_sd_configs:
      - {names: [storefront-metrics], type: A, port: 8081, refresh_interval: 15s}
      - {names: [storefront-metrics], type: AAAA, port: 8081, refresh_interval: 15s}
