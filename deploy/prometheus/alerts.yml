groups:
  - name: gossip
    rules:
      - alert: GossipPeerSilent
        expr: gossip_up == 0 or up{job=~"gossip.*"} == 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} answers no statistics: its peer has stopped or left"
      - alert: GossipMembersFailed
        expr: max(gossip_members{state="failed"}) > 0
        for: 5m
        annotations:
          summary: "{{ $value }} members are dead and did not leave"
      - alert: GossipQuorumLost
        expr: min by (job) (gossip_voting_quorum) == 0
        for: 30s
        annotations:
          summary: "Raft quorum lost: maps, locks and counters are unavailable. Reconnect the voters, or see gossip recover --help"
      - alert: GossipQuorumRecovered
        # A new node's counter may already be 1 at its first scrape.
        expr: count by (job) (increase(gossip_recoveries_total[1h]) > 0 or (gossip_recoveries_total unless gossip_recoveries_total offset 1h) > 0)
        annotations:
          summary: "Maps, locks and counters were recovered after a quorum loss. The latest writes may be lost"
      - alert: GossipViewsDiffer
        expr: gossip_agreement_differing > 0
        for: 5m
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} members see another group than it does"
      - alert: GossipPeerSlow
        expr: avg_over_time(gossip_health_score[10m]) > 2
        annotations:
          summary: "{{ $labels.instance }} is slow or badly connected: health score {{ $value }}"
      - alert: GossipFlapping
        expr: increase(gossip_member_events_total{type="member-suspect"}[10m]) > 20
        annotations:
          summary: "{{ $labels.instance }} saw {{ $value }} suspicions in ten minutes"
      - alert: GossipStoreFails
        expr: increase(gossip_storage_failed_total[10m]) > 0
        annotations:
          summary: "{{ $labels.instance }}: the disk refuses what its store writes"
      - alert: GossipFault
        # A counter that begins with its first fault has no increase yet.
        expr: increase(gossip_errors_total[1h]) > 0 or (gossip_errors_total unless gossip_errors_total offset 1h) > 0
        annotations:
          summary: "{{ $labels.instance }}: a fault in the step {{ $labels.step }}, worth a report"
      - alert: GossipPacketsLost
        expr: increase(gossip_drops_total{reason="buffer-full"}[10m]) > 0
        annotations:
          summary: "{{ $labels.instance }} stood still, and Linux dropped its packets: see its pauses, and net.core.rmem_max"
      - alert: GossipPeerInTrouble
        expr: gossip_problems > 0
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} says that something is wrong with it: see problems in /api/v1/stats"
      - alert: GossipGuesses
        expr: increase(gossip_logins_total{outcome="refused"}[10m]) > 20
        annotations:
          summary: "{{ $labels.instance }}: somebody guesses passwords; the log gossip.audit says from where"
