# promtool test rules src/test/resources/alerts.yml
# Each query of ALERTS lists all firing alerts, so an unexpected one fails the test.
rule_files: [../../../deploy/prometheus/alerts.yml]
evaluation_interval: 30s

tests:
  - name: each shared data finding, here in a job of that name, raises one alert and clears
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x30"}
      - {series: 'gossip_data_problems{job="maps-full", instance="a", code="maps-full"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="maps-full", instance="a", code="maps-full", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="calls", instance="a", code="calls"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="calls", instance="a", code="calls", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="disk-failed", instance="a", code="disk-failed"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="disk-failed", instance="a", code="disk-failed", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="disk-hanging", instance="a", code="disk-hanging"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="disk-hanging", instance="a", code="disk-hanging", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="disk-slow", instance="a", code="disk-slow"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="disk-slow", instance="a", code="disk-slow", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="tolerance", instance="a", code="tolerance"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="tolerance", instance="a", code="tolerance", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="voters", instance="a", code="voters"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="voters", instance="a", code="voters", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="leader-link", instance="a", code="leader-link"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="leader-link", instance="a", code="leader-link", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="zone-quorum", instance="a", code="zone-quorum"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="zone-quorum", instance="a", code="zone-quorum", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="disk-nearly-full", instance="a", code="disk-nearly-full"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="disk-nearly-full", instance="a", code="disk-nearly-full", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="disk-too-small", instance="a", code="disk-too-small"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="disk-too-small", instance="a", code="disk-too-small", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="maps-nearly-full", instance="a", code="maps-nearly-full"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="maps-nearly-full", instance="a", code="maps-nearly-full", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_data_problems{job="calls", instance="b", code="calls"}', values: "0 1x18 0x10"}
      - {series: 'gossip_voting_quorum{job="quorum", instance="a"}', values: "1 0x18 1x10"}
      - {series: 'gossip_voting_quorum{job="quorum", instance="b"}', values: "1 0x18 1x10"}
      - {series: 'gossip_cluster_findings{job="quorum", instance="a", code="quorum", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_problems{job="quorum", instance="a"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_health{job="quorum", instance="a", status="critical"}', values: "0 1x18 0x10"}
      - {series: 'gossip_voting_conflict{job="data-conflict", instance="a"}', values: "0 1x18 0x10"}
      - {series: 'gossip_voting_conflict{job="data-conflict", instance="b"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="data-conflict", instance="a", code="data-conflict", severity="critical"}', values: "_ 1x18 stale"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1m])', eval_time: 1m}
      - expr: count by (alertname, job, severity) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="GossipMapsFull", job="maps-full", severity="critical"}', value: 1}
          - {labels: '{alertname="GossipCallsFail", job="calls", severity="critical"}', value: 1}
          - {labels: '{alertname="GossipDiskFailed", job="disk-failed", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipDiskFailed", job="disk-hanging", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipDiskSlow", job="disk-slow", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipNoFailureTolerated", job="tolerance", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipVotersMissing", job="voters", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipLeaderLinkBroken", job="leader-link", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipQuorumInOneZone", job="zone-quorum", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipDiskSpace", job="disk-nearly-full", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipDiskSpace", job="disk-too-small", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipMapsNearlyFull", job="maps-nearly-full", severity="warning"}', value: 1}
          - {labels: '{alertname="GossipQuorumLost", job="quorum", severity="critical"}', value: 1}
          - {labels: '{alertname="GossipDataConflict", job="data-conflict", severity="critical"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m}

  - name: each finding about calls raises one alert for all members that list it
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x30"}
      - {series: 'gossip_reports{job="keyed-requests", instance="a", code="keyed-requests", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="keyed-requests", instance="b", code="keyed-requests", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="keyed-requests", instance="a", code="keyed-requests", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="keyed-loads", instance="a", code="keyed-loads", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="keyed-loads", instance="b", code="keyed-loads", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="keyed-loads", instance="a", code="keyed-loads", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="keyed-releases", instance="a", code="keyed-releases", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="keyed-releases", instance="b", code="keyed-releases", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="keyed-releases", instance="a", code="keyed-releases", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="keyed-timers", instance="a", code="keyed-timers", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="keyed-timers", instance="b", code="keyed-timers", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="keyed-timers", instance="a", code="keyed-timers", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="singleton", instance="a", code="singleton", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="singleton", instance="b", code="singleton", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="singleton", instance="a", code="singleton", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="requests", instance="a", code="requests", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="requests", instance="b", code="requests", severity="critical", subject="carts"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="requests", instance="a", code="requests", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_keyed_release_failures_total{job="keyed-releases", instance="a", service="carts"}', values: "0 0 7x28"}
      - {series: 'gossip_reports{job="event-bus-unreachable", instance="a", code="event-bus-unreachable", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="event-bus-unreachable", instance="b", code="event-bus-unreachable", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="event-bus-unreachable", instance="a", code="event-bus-unreachable", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="event-bus-port", instance="a", code="event-bus-port", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="event-bus-port", instance="b", code="event-bus-port", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="event-bus-port", instance="a", code="event-bus-port", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="event-bus-certificate", instance="a", code="event-bus-certificate", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="event-bus-certificate", instance="b", code="event-bus-certificate", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="event-bus-certificate", instance="a", code="event-bus-certificate", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="event-loop-blocked", instance="a", code="event-loop-blocked", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="event-loop-blocked", instance="b", code="event-loop-blocked", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="event-loop-blocked", instance="a", code="event-loop-blocked", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="cpu-shortage", instance="a", code="cpu-shortage", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="cpu-shortage", instance="b", code="cpu-shortage", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="cpu-shortage", instance="a", code="cpu-shortage", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="file-descriptors", instance="a", code="file-descriptors", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="file-descriptors", instance="b", code="file-descriptors", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="file-descriptors", instance="a", code="file-descriptors", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_eventbus_unreachable{job="event-bus-unreachable", instance="a"}', values: "0 1x18 0x10"}
      - {series: 'gossip_eventbus_unreachable_from{job="event-bus-unreachable", instance="b"}', values: "0 1x18 0x10"}
      - {series: 'gossip_reports{job="expired", instance="a", code="event-bus-certificate", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="expired", instance="b", code="event-bus-certificate", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="expired", instance="a", code="event-bus-certificate", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="expired", instance="a", code="event-bus-certificate", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_reports{job="expired", instance="b", code="event-bus-certificate", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="expired", instance="a", code="event-bus-certificate", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_keyed_saves_held{job="keyed-saves-held", instance="a", service="carts"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="keyed-saves-held", instance="a", code="keyed-saves-held", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_keyed_timer_delay_seconds{job="keyed-timers-late", instance="a", service="carts"}', values: "2 3x18 2x10"}
      - {series: 'gossip_cluster_findings{job="keyed-timers-late", instance="a", code="keyed-timers-late", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_keyed_cut_off{job="keyed-cut-off", instance="a", service="carts"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="keyed-cut-off", instance="a", code="keyed-cut-off", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_keyed_disagreeing_members{job="keyed-exclusive", instance="a", service="carts"}', values: "0 1x18 0x10"}
      - {series: 'gossip_keyed_disagreeing_members{job="keyed-exclusive", instance="b", service="carts"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="keyed-exclusive", instance="a", code="keyed-exclusive", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_singleton_running{job="twice", instance="a", singleton="billing"}', values: "1x30"}
      - {series: 'gossip_singleton_running{job="twice", instance="b", singleton="billing"}', values: "0 1x18 0x10"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1m])', eval_time: 1m}
      - expr: count by (alertname, job, service, singleton, request) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="GossipKeyedRequestsFail", job="keyed-requests", service="carts"}', value: 1}
          - {labels: '{alertname="GossipKeyedLoadsFail", job="keyed-loads", service="carts"}', value: 1}
          - {labels: '{alertname="GossipKeyedReleaseFails", job="keyed-releases", service="carts"}', value: 1}
          - {labels: '{alertname="GossipKeyedTimersFail", job="keyed-timers", service="carts"}', value: 1}
          - {labels: '{alertname="GossipSingletonFails", job="singleton", singleton="carts"}', value: 1}
          - {labels: '{alertname="GossipRequestsFail", job="requests", request="carts"}', value: 1}
          - {labels: '{alertname="GossipEventBusUnreachable", job="event-bus-unreachable"}', value: 1}
          - {labels: '{alertname="GossipEventBusUnreachable", job="event-bus-port"}', value: 1}
          - {labels: '{alertname="GossipEventBusCertificateExpires", job="event-bus-certificate"}', value: 1}
          - {labels: '{alertname="GossipEventLoopBlocked", job="event-loop-blocked"}', value: 1}
          - {labels: '{alertname="GossipCpuShortage", job="cpu-shortage"}', value: 1}
          - {labels: '{alertname="GossipFileDescriptors", job="file-descriptors"}', value: 1}
          - {labels: '{alertname="GossipEventBusCertificateExpired", job="expired"}', value: 1}
          - {labels: '{alertname="GossipKeyedSavesHeld", job="keyed-saves-held", service="carts"}', value: 1}
          - {labels: '{alertname="GossipKeyedTimersLate", job="keyed-timers-late", service="carts"}', value: 1}
          - {labels: '{alertname="GossipKeyedCutOff", job="keyed-cut-off", service="carts"}', value: 1}
          - {labels: '{alertname="GossipKeyedExclusiveDiffers", job="keyed-exclusive", service="carts"}', value: 1}
          - {labels: '{alertname="GossipSingletonDuplicated", job="twice", singleton="billing"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m}
    alert_rule_test:
      - alertname: GossipKeyedLoadsFail
        eval_time: 5m
        exp_alerts:
          - exp_labels: {job: keyed-loads, service: carts, severity: critical}
            exp_annotations:
              summary: "keyed-loads: the keyed service carts cannot load keys. Check its store; /api/v1/health names the members"
              runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-loads

  - name: each membership finding raises at most one alert
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x30"}
      - {series: 'gossip_members{job="failed", instance="a", state="failed"}', values: "0 1x18 0x10"}
      - {series: 'gossip_replaced_members{job="failed", instance="a"}', values: "0x30"}
      - {series: 'gossip_members{job="failed", instance="b", state="failed"}', values: "0 1x18 0x10"}
      - {series: 'gossip_replaced_members{job="failed", instance="b"}', values: "0x30"}
      - {series: 'gossip_cluster_findings{job="failed", instance="a", code="failed", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_members{job="partition", instance="a", state="failed"}', values: "0 1x18 0x10"}
      - {series: 'gossip_replaced_members{job="partition", instance="a"}', values: "0x30"}
      - {series: 'gossip_cluster_findings{job="partition", instance="a", code="partition", severity="critical"}', values: "_ 1x18 stale"}
      - {series: 'gossip_agreement_differing{job="agreement", instance="a"}', values: "0 1x18 0x10"}
      - {series: 'gossip_cluster_findings{job="agreement", instance="a", code="agreement", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_blocked_members{job="udp-blocked", instance="a", transport="udp"}', values: "0 1x18 0x10"}
      - {series: 'gossip_blocked_members{job="udp-blocked", instance="a", transport="tcp"}', values: "0x30"}
      - {series: 'gossip_cluster_findings{job="udp-blocked", instance="a", code="udp-blocked", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_storage_failed_total{job="storage", instance="a"}', values: "0 0 3x28"}
      - {series: 'gossip_cluster_findings{job="storage", instance="a", code="storage", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="seed", instance="a", code="seed", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="vertx-modules", instance="a", code="vertx-modules", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="of-a-later-release", instance="a", code="of-a-later-release", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="drift", instance="a", code="drift", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="foreign", instance="a", code="foreign", severity="warning"}', values: "_ 1x18 stale"}
      - {series: 'gossip_cluster_findings{job="alone", instance="a", code="alone", severity="notice"}', values: "_ 1x18 stale"}
      - {series: 'gossip_problems{job="own-registry", instance="a"}', values: "0 1x18 0x10"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1m])', eval_time: 1m}
      - expr: count by (alertname, job, code) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="GossipMembersFailed", job="failed"}', value: 1}
          - {labels: '{alertname="GossipClusterCritical", job="partition", code="partition"}', value: 1}
          - {labels: '{alertname="GossipViewsDiffer", job="agreement"}', value: 1}
          - {labels: '{alertname="GossipTransportBlocked", job="udp-blocked"}', value: 1}
          - {labels: '{alertname="GossipStoreFails", job="storage"}', value: 1}
          - {labels: '{alertname="GossipPeerInTrouble", job="seed", code="seed"}', value: 1}
          - {labels: '{alertname="GossipPeerInTrouble", job="vertx-modules", code="vertx-modules"}', value: 1}
          - {labels: '{alertname="GossipPeerInTrouble", job="of-a-later-release", code="of-a-later-release"}', value: 1}
          - {labels: '{alertname="GossipPeerInTrouble", job="own-registry"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 21m}
    alert_rule_test:
      - alertname: GossipMembersFailed
        eval_time: 9m
        exp_alerts:
          - exp_labels: {job: failed, severity: critical}
            exp_annotations:
              summary: "failed: failed members: 1. Run gossip why NAME, or gossip force-leave NAME for a decommissioned member"
              runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-failed

  - name: a seed that stays alone
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x10"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="seeds-missing", severity="notice"}', values: "1 stale"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="serving-alone", severity="warning"}', values: "_ 1x5 stale"}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 0m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 90s
        exp_samples:
          - {labels: '{alertname="GossipServingAlone", instance="a"}', value: 1}
      - expr: count(ALERTS)
        eval_time: 5m
        exp_samples:
          - {labels: '{}', value: 1}
      - {expr: 'ALERTS', eval_time: 8m}

  - name: missed user events
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x15"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="events-missed", severity="warning"}', values: "_ 1x9 stale"}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 0m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="GossipEventsMissed", instance="a"}', value: 1}
      - {expr: 'ALERTS', eval_time: 13m}

  - name: events that leave no finding
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x70"}
      - {series: 'gossip_errors_total{job="gossip", instance="a", step="first"}', values: "_x4 1x66"}
      - {series: 'gossip_recoveries_total{job="gossip", instance="a"}', values: "0x3 1x66"}
      - {series: 'gossip_recoveries_total{job="new", instance="a"}', values: "_x4 1x66"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="recovery", severity="warning"}', values: "_x4 1x9 stale"}
      - {series: 'gossip_discards_total{job="gossip", instance="a"}', values: "0x3 1x66"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="data-discarded", severity="warning"}', values: "_x4 1x9 stale"}
      - {series: 'gossip_drops_total{job="gossip", instance="a", reason="buffer-full"}', values: "0+80x10 800x59"}
      - {series: 'gossip_drops_total{job="gossip", instance="a", reason="wrong-label"}', values: "0x3 80x66"}
      - {series: 'gossip_logins_total{job="gossip", instance="a", outcome="refused"}', values: "0x3 30x66"}
      - {series: 'gossip_logins_total{job="gossip", instance="a", outcome="done"}', values: "0+10x70"}
      - {series: 'gossip_member_events_total{job="gossip", instance="a", type="member-suspect"}', values: "0x3 30x66"}
      - {series: 'gossip_keyed_release_failures_total{job="gossip", instance="a", service="carts"}', values: "0x3 7x66"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[3m])', eval_time: 3m}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="GossipFault", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipQuorumRecovered", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipQuorumRecovered", job="new"}', value: 1}
          - {labels: '{alertname="GossipDataDiscarded", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipPacketsLost", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipGuesses", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipFlapping", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipKeyedReleaseFails", job="gossip"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 66m}

  - name: a later internal error
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x70"}
      - {series: 'gossip_errors_total{job="gossip", instance="a", step="timer"}', values: "3x64 4x5"}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 64m}
      - expr: count by (alertname, step) (ALERTS{alertstate="firing"})
        eval_time: 67m
        exp_samples:
          - {labels: '{alertname="GossipFault", step="timer"}', value: 1}

  - name: the certificate of the dashboard enters its last week after five minutes
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x15"}
      - {series: 'gossip_tls_certificate_expiry_timestamp_seconds{job="gossip", instance="a"}', values: "605100x15"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[9m])', eval_time: 9m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="GossipCertificateExpires", instance="a"}', value: 1}

  - name: only a lasting health score is slow
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x15"}
      - {series: 'gossip_up{job="gossip", instance="b"}', values: "1x15"}
      - {series: 'gossip_health_score{job="gossip", instance="a"}', values: "8 0x14"}
      - {series: 'gossip_health_score{job="gossip", instance="b"}', values: "0x5 3x9"}
      - {series: 'gossip_health_score{job="gossip", instance="gone"}', values: "8 stale"}
      - {series: 'gossip_up{job="gossip", instance="gone"}', values: "1 stale"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[10m])', eval_time: 10m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="GossipPeerSlow", instance="b"}', value: 1}

  - name: silent peers and targets
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x10"}
      - {series: 'gossip_up{job="gossip", instance="b"}', values: "1 0x9"}
      - {series: 'up{job="gossip", instance="c"}', values: "1 0x9"}
      - {series: 'up{job="node", instance="d"}', values: "0x10"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[2m])', eval_time: 2m}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="GossipPeerSilent", instance="b"}', value: 1}
          - {labels: '{alertname="GossipPeerSilent", instance="c"}', value: 1}

  - name: a cluster disappears from discovery, and another never had Micrometer
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x20"}
      - {series: 'gossip_up{job="shop", instance="a"}', values: "1 1 stale _x9 1x8"}
      - {series: 'up{job="gossip-orders", instance="a"}', values: "1x11 stale"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[4m])', eval_time: 4m}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="GossipMetricsAbsent", job="shop"}', value: 1}
          - {labels: '{alertname="GossipMetricsAbsent", job="gossip-orders"}', value: 1}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="GossipMetricsAbsent", job="gossip-orders"}', value: 1}

  - name: nothing is scraped
    interval: 1m
    input_series:
      - {series: 'up{job="node", instance="a"}', values: "1x10"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[4m])', eval_time: 4m}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="GossipMetricsAbsent"}', value: 1}
    alert_rule_test:
      - alertname: GossipMetricsAbsent
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "vertx-gossip: no member delivers metrics, so no other alert can fire. Check the targets of Prometheus"
              runbook_url: http://127.0.0.1:8080/docs/operate.html#metrics-absent

  - name: a voter is killed during its window, which ends after 30 minutes
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x40"}
      - {series: 'gossip_up{job="gossip", instance="b"}', values: "1 1 stale"}
      - {series: 'up{job="gossip", instance="b"}', values: "1 1 0x38"}
      - {series: 'gossip_member_name{job="gossip", instance="b", member="shop-2"}', values: "1 1 stale"}
      - {series: 'gossip_member_maintenance{job="gossip", instance="a", member="shop-2", state="failed"}', values: "_ _ 1x27 stale"}
      - {series: 'gossip_members{job="gossip", instance="a", state="failed"}', values: "0 0 1x38"}
      - {series: 'gossip_replaced_members{job="gossip", instance="a"}', values: "0x40"}
      - {series: 'gossip_data_problems{job="gossip", instance="a", code="tolerance"}', values: "0 0 1x38"}
      - {series: 'gossip_maintenance_findings{job="gossip", instance="a", code="tolerance"}', values: "_ _ 1x27 stale"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="isolated", severity="critical"}', values: "_ _ 1x38"}
      - {series: 'gossip_maintenance_findings{job="gossip", instance="a", code="isolated"}', values: "_ _ 1x27 stale"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', eval_time: 30m}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 36m
        exp_samples:
          - {labels: '{alertname="GossipPeerSilent", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipMembersFailed", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipNoFailureTolerated", job="gossip"}', value: 1}
          - {labels: '{alertname="GossipClusterCritical", job="gossip"}', value: 1}

  - name: a window does not hide another failure
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x40"}
      - {series: 'gossip_up{job="gossip", instance="b"}', values: "1 1 stale"}
      - {series: 'up{job="gossip", instance="b"}', values: "1 1 0x38"}
      - {series: 'gossip_member_name{job="gossip", instance="b", member="shop-2"}', values: "1 1 stale"}
      - {series: 'gossip_member_maintenance{job="gossip", instance="a", member="shop-2", state="failed"}', values: "_ _ 1x27 stale"}
      - {series: 'gossip_members{job="gossip", instance="a", state="failed"}', values: "0 0 2x38"}
      - {series: 'gossip_replaced_members{job="gossip", instance="a"}', values: "0x40"}
      - {series: 'up{job="gossip", instance="c"}', values: "1 1 0x38"}
      - {series: 'gossip_member_name{job="gossip", instance="c", member="shop-3"}', values: "1 1 stale"}
      - {series: 'gossip_voting_quorum{job="gossip", instance="a"}', values: "1 1 0x38"}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="GossipPeerSilent", instance="c"}', value: 1}
          - {labels: '{alertname="GossipMembersFailed"}', value: 1}
          - {labels: '{alertname="GossipQuorumLost"}', value: 1}

  - name: a replacement ends the alert of one failed member
    interval: 1m
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x40"}
      - {series: 'gossip_members{job="gossip", instance="a", state="failed"}', values: "0 1x19 2x19"}
      - {series: 'gossip_replaced_members{job="gossip", instance="a"}', values: "0x9 1x30"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="replaced", severity="notice"}', values: "_x10 1x30"}
      - {series: 'gossip_members{job="gossip", instance="new", state="failed"}', values: "_x10 0x10 1x19"}
      - {series: 'gossip_replaced_members{job="gossip", instance="new"}', values: "_x10 0x30"}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="GossipMembersFailed"}', value: 1}
      - {expr: 'count_over_time(ALERTS[9m])', eval_time: 20m}
    alert_rule_test:
      - alertname: GossipMembersFailed
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: gossip, severity: critical}
            exp_annotations:
              summary: "gossip: failed members: 1. Run gossip why NAME, or gossip force-leave NAME for a decommissioned member"
              runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-failed

  - name: visitors and restarts around a replacement
    interval: 15s
    input_series:
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1x80"}
      # A visit of four minutes begins at 8m.
      - {series: 'gossip_members{job="visit", instance="a", state="failed"}', values: "1x80"}
      - {series: 'gossip_replaced_members{job="visit", instance="a"}', values: "0x31 1x15 0x32"}
      # A job joins for one scrape every two minutes.
      - {series: 'gossip_members{job="cron", instance="a", state="failed"}', values: "1x80"}
      - series: 'gossip_replaced_members{job="cron", instance="a"}'
        values: "0x6 1 0x6 1 0x6 1 0x6 1 0x6 1 0x6 1 0x6 1 0x6 1 0x6 1 0x8"
      # A quick replacement is followed by five minutes of restarts.
      - {series: 'gossip_members{job="restarts", instance="a", state="failed"}', values: "1x80"}
      - series: 'gossip_replaced_members{job="restarts", instance="a"}'
        values: "0 0 1 0x2 1 0x2 1 0x2 1 0x2 1 0x2 1x58"
      # Members crash every five minutes, and each is replaced after three.
      - {series: 'gossip_members{job="spot", instance="a", state="failed"}', values: "1x19 2x19 3x19 4x20"}
      - {series: 'gossip_replaced_members{job="spot", instance="a"}', values: "0x11 1x19 2x19 3x19 4x8"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[5m])', eval_time: 5m}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 8m30s
        exp_samples:
          - {labels: '{alertname="GossipMembersFailed", job="cron"}', value: 1}
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 12m30s
        exp_samples:
          - {labels: '{alertname="GossipMembersFailed", job="visit"}', value: 1}
          - {labels: '{alertname="GossipMembersFailed", job="cron"}', value: 1}
      - {expr: 'count_over_time(ALERTS{job=~"restarts|spot"}[20m])', eval_time: 20m}

  - name: a cold start and ten idle minutes
    interval: 1m
    input_series:
      - {series: 'up{job="gossip", instance="a"}', values: "0 0 1x12"}
      - {series: 'up{job="gossip", instance="b"}', values: "0 0 1x12"}
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "_ _ 1x12"}
      - {series: 'gossip_up{job="gossip", instance="b"}', values: "_ _ 1x12"}
      - {series: 'gossip_health_score{job="gossip", instance="a"}', values: "_ _ 6 1 0x10"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="a", code="not-ready", severity="warning"}', values: "_ _ 1 stale"}
      - {series: 'gossip_drops_total{job="gossip", instance="a", reason="buffer-full"}', values: "_ _ 0 9x11"}
      - {series: 'gossip_recoveries_total{job="gossip", instance="a"}', values: "_ _ 0x12"}
      - {series: 'gossip_reports{job="gossip", instance="a", code="cpu-shortage", severity="warning"}', values: "_ _ 1 1 stale"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[14m])', eval_time: 14m}

  - name: a rolling update that replaces each address, then a scale-down
    interval: 1m
    input_series:
      - {series: 'up{job="gossip", instance="a"}', values: "1 1 0 stale"}
      - {series: 'gossip_up{job="gossip", instance="a"}', values: "1 1 stale"}
      - {series: 'up{job="gossip", instance="b"}', values: "1x3 0 stale"}
      - {series: 'gossip_up{job="gossip", instance="b"}', values: "1x3 stale"}
      - {series: 'up{job="gossip", instance="c"}', values: "_ _ 0 1x12"}
      - {series: 'gossip_up{job="gossip", instance="c"}', values: "_x3 1x12"}
      - {series: 'up{job="gossip", instance="d"}', values: "_x4 0 1x2 0 stale"}
      - {series: 'gossip_up{job="gossip", instance="d"}', values: "_x5 1x2 stale"}
      - {series: 'gossip_data_problems{job="gossip", instance="c", code="tolerance"}', values: "_x3 1 1 1 0x9"}
      - {series: 'gossip_cluster_findings{job="gossip", instance="c", code="drift", severity="warning"}', values: "_x3 1 1 1 stale"}
      - {series: 'gossip_health_score{job="gossip", instance="d"}', values: "_x5 5 3 3 stale"}
      - {series: 'gossip_singleton_running{job="gossip", instance="b", singleton="billing"}', values: "1x3 stale"}
      - {series: 'gossip_singleton_running{job="gossip", instance="c", singleton="billing"}', values: "_x3 1x12"}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[15m])', eval_time: 15m}
