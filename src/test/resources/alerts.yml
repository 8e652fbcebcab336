# promtool test rules src/test/resources/alerts.yml
rule_files: [../../../deploy/prometheus/alerts.yml]

tests:
  # The series of a step begins with its first fault.
  - interval: 1m
    input_series:
      - {series: 'gossip_errors_total{instance="a",step="timer"}', values: "_x4 1x200"}
      - {series: 'gossip_up{instance="a"}', values: "1x200"}
    alert_rule_test:
      - {alertname: GossipFault, eval_time: 3m}
      - alertname: GossipFault
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, step: timer}
            exp_annotations: {summary: "a: a fault in the step timer, worth a report"}
      - {alertname: GossipFault, eval_time: 2h}
      - {alertname: GossipPeerSilent, eval_time: 2h}

  - interval: 1m
    input_series:
      - {series: 'gossip_errors_total{instance="a",step="timer"}', values: "3x90 4x90"}
      - {series: 'gossip_up{instance="a"}', values: "1x10 0x20"}
      - {series: 'up{instance="b",job="gossip"}', values: "1x10 0x20"}
      - {series: 'up{instance="c",job="node"}', values: "0x30"}
      - {series: 'gossip_drops_total{instance="a",reason="buffer-full"}', values: "0x20 80x20"}
      - {series: 'gossip_drops_total{instance="a",reason="wrong-label"}', values: "0x5 80x20"}
      - {series: 'gossip_logins_total{instance="a",outcome="refused"}', values: "1+1x20 30+10x10"}
      - {series: 'gossip_logins_total{instance="a",outcome="done"}', values: "1+10x30"}
    alert_rule_test:
      - {alertname: GossipGuesses, eval_time: 15m}
      - alertname: GossipGuesses
        eval_time: 28m
        exp_alerts:
          - exp_labels: {instance: a, outcome: refused}
            exp_annotations:
              summary: "a: somebody guesses passwords; the log gossip.audit says from where"
      - {alertname: GossipPacketsLost, eval_time: 15m}
      - alertname: GossipPacketsLost
        eval_time: 25m
        exp_alerts:
          - exp_labels: {instance: a, reason: buffer-full}
            exp_annotations:
              summary: "a stood still, and Linux dropped its packets: see its pauses, and net.core.rmem_max"
      - {alertname: GossipFault, eval_time: 80m}
      - alertname: GossipFault
        eval_time: 93m
        exp_alerts:
          - exp_labels: {instance: a, step: timer}
            exp_annotations: {summary: "a: a fault in the step timer, worth a report"}
      - {alertname: GossipPeerSilent, eval_time: 10m}
      - alertname: GossipPeerSilent
        eval_time: 13m
        exp_alerts:
          - exp_labels: {instance: a}
            exp_annotations: {summary: "a answers no statistics: its peer has stopped or left"}
          - exp_labels: {instance: b, job: gossip}
            exp_annotations: {summary: "b answers no statistics: its peer has stopped or left"}

  # One alert per job, and none for a brief loss.
  - interval: 1m
    input_series:
      - {series: 'gossip_voting_quorum{instance="a",job="shop"}', values: "1 1 0 1x86 0x9 1x100"}
      - {series: 'gossip_voting_quorum{instance="b",job="shop"}', values: "1x89 0x9 1x100"}
      - {series: 'gossip_recoveries_total{instance="a",job="shop"}', values: "0x99 1x100"}
      - {series: 'gossip_recoveries_total{instance="c",job="new"}', values: "_x100 1x100"}
    alert_rule_test:
      - {alertname: GossipQuorumLost, eval_time: 2m}
      - alertname: GossipQuorumLost
        eval_time: 92m
        exp_alerts:
          - exp_labels: {job: shop}
            exp_annotations: {summary: "Raft quorum lost: maps, locks and counters are unavailable. Reconnect the voters, or see gossip recover --help"}
      - {alertname: GossipQuorumLost, eval_time: 102m}
      - {alertname: GossipQuorumRecovered, eval_time: 92m}
      - alertname: GossipQuorumRecovered
        eval_time: 102m
        exp_alerts:
          - exp_labels: {job: shop}
            exp_annotations: {summary: "Maps, locks and counters were recovered after a quorum loss. The latest writes may be lost"}
          - exp_labels: {job: new}
            exp_annotations: {summary: "Maps, locks and counters were recovered after a quorum loss. The latest writes may be lost"}
      - {alertname: GossipQuorumRecovered, eval_time: 3h}
