# For three members on one host that use the vertx-gossip.yaml in conf/member, conf/shared-data or conf/production.
# Replace the targets with the IP addresses of your nodes, as in "[fd00::1]:8081" for IPv6.
global:
  scrape_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: gossip-shop
    metrics_path: /metrics
    static_configs:
      - targets: ["127.0.0.1:8081", "127.0.0.2:8081", "127.0.0.3:8081"]
