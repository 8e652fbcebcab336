# For a Prometheus in the same namespace as deploy/kubernetes. From another namespace, use gossip.NAMESPACE.svc.
global:
  scrape_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  # Scrapes every pod of the headless service, including pods that are not ready.
  - job_name: gossip
    metrics_path: /metrics
    dns_sd_configs:
      - names: [gossip]
        type: A
        port: 8080
