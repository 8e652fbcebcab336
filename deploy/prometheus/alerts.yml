# The job label names the cluster, so scrape each cluster with its own job. A finding raises one alert.
# runbook_url points to the manual of a local agent. Replace http://127.0.0.1:8080/docs with the address
# of a dashboard or of a copy of the manual that your operators can open.
groups:
  - name: gossip
    interval: 15s
    rules:
      # Keeps the name of a target's member for as long as the target exists, also while it is down.
      - record: instance:gossip_member_name:last
        expr: |
          gossip_member_name
          or on (job, instance) (instance:gossip_member_name:last and on (job, instance) up)
      - record: job:gossip_up:sum
        expr: sum by (job) (gossip_up or on (job, instance) 0 * up{job=~"gossip.*"})

      # Scraping and membership
      - alert: GossipMetricsAbsent
        # A job that has never had a target is noticed only if no other has one. To expect a
        # certain job, append: or absent(up{job="gossip-orders"})
        expr: |
          (last_over_time(job:gossip_up:sum[1d]) unless job:gossip_up:sum > 0)
          or on () absent(gossip_up)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.job \"vertx-gossip\" }}: no member delivers metrics, so no other alert can fire. Check the targets of Prometheus"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#metrics-absent
      - alert: GossipPeerSilent
        # The duration covers a restart, and the time for which DNS still lists a deleted pod.
        expr: |
          (gossip_up == 0 or up{job=~"gossip.*"} == 0)
          unless on (job, instance) (instance:gossip_member_name:last and on (job, member) gossip_member_maintenance)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} is not responding. Check that the process and its peer are running"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#peer-silent
      - record: job:gossip_members:max_unreplaced
        expr: max by (job) (gossip_members{state="failed"} - ignoring (state) gossip_replaced_members)
      - record: job:gossip_members:missing
        expr: |
          (
            job:gossip_members:max_unreplaced
              - count by (job) (max by (job, member) (gossip_member_maintenance{state="failed"}))
            or job:gossip_members:max_unreplaced
          ) > 0
          unless on (job) gossip_cluster_findings{code=~"partition|outage"}
      - alert: GossipMembersFailed
        # A member has been missing for five of the last six minutes, or the alert has only just ended.
        # "for: 5m" would start again after every member that passes briefly for its replacement.
        expr: |
          job:gossip_members:missing
          and on (job) (
            count_over_time(job:gossip_members:missing[6m:15s]) > 20
            or last_over_time(ALERTS{alertname="GossipMembersFailed", alertstate="firing"}[6m])
          )
        for: 1s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: failed members: {{ $value | printf \"%.0f\" }}. Run gossip why NAME, or gossip force-leave NAME for a decommissioned member"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-failed
      - alert: GossipServingAlone
        # The finding has already waited a minute for the other seeds.
        expr: max without (code, severity) (gossip_cluster_findings{code="serving-alone"})
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} serves without its other seeds, which may serve the same keys. Check their names and the firewalls"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-serving-alone
      - alert: GossipEventsMissed
        # The finding ends ten minutes after the last loss.
        expr: max without (code, severity) (gossip_cluster_findings{code="events-missed"})
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} has missed user events. Reload what they keep up to date, such as a cache"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-events-missed
      - alert: GossipViewsDiffer
        expr: gossip_agreement_differing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} has a different view of the cluster than {{ $value | printf \"%.0f\" }} members. Run gossip doctor between them"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-agreement
      - alert: GossipTransportBlocked
        expr: gossip_blocked_members > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} cannot reach running members over {{ $labels.transport }}. Allow UDP and TCP on the gossip port; /api/v1/health names the members"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-udp-blocked
      - alert: GossipFlapping
        expr: increase(gossip_member_events_total{type="member-suspect"}[10m]) > 20
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} saw {{ $value | printf \"%.0f\" }} suspicions in ten minutes. Check for packet loss and overloaded members"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#flapping

      # Maps, locks and counters
      - alert: GossipQuorumLost
        expr: min by (job) (gossip_voting_quorum) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: the Raft quorum is lost, so maps, locks and counters are unavailable. See /api/v1/health for the cause and the next step"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-quorum
      - alert: GossipQuorumRecovered
        # A new node's counter may already be 1 at its first scrape.
        expr: count by (job) (increase(gossip_recoveries_total[1h]) > 0 or (gossip_recoveries_total unless gossip_recoveries_total offset 1h) > 0)
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: maps, locks and counters were recovered after a quorum loss or a data conflict. Writes may be lost"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-recovery
      - alert: GossipDataConflict
        expr: max by (job) (gossip_voting_conflict) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: nodes use different maps, locks and counters. See /api/v1/health for the data IDs, then gossip recover --keep ID"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-data-conflict
      - alert: GossipDataDiscarded
        expr: count by (job) (increase(gossip_discards_total[1h]) > 0 or (gossip_discards_total unless gossip_discards_total offset 1h) > 0)
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: nodes gave up their maps, locks and counters in favor of other data. See the History page or the log"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-data-discarded
      - alert: GossipMapsFull
        expr: max by (job, code) (gossip_data_problems{code="maps-full"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: the maps have reached maxDataBytes and refuse writes. Remove entries or raise the limit"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-maps-full
      - alert: GossipMapsNearlyFull
        expr: max by (job, code) (gossip_data_problems{code="maps-nearly-full"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the maps use 90% of maxDataBytes. Remove entries or raise the limit"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-maps-nearly-full
      - alert: GossipCallsFail
        expr: max by (job, code) (gossip_data_problems{code="calls"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: calls to maps, locks or counters keep failing. See /api/v1/health for the nodes and the cause"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-calls
      - alert: GossipDiskFailed
        expr: max by (job, code) (gossip_data_problems{code=~"disk-failed|disk-hanging"}) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a data directory cannot be written, or was deleted or replaced ({{ $labels.code }}). See /api/v1/health for the node"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-disk-failed
      - alert: GossipDiskSlow
        expr: max by (job, code) (gossip_data_problems{code="disk-slow"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a data directory takes 500 ms or more per write. See gossip_data_flush_seconds for the node"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-disk-slow
      - alert: GossipDiskSpace
        expr: max by (job, code) (gossip_data_problems{code=~"disk-nearly-full|disk-too-small"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a data directory needs more space ({{ $labels.code }}). See /api/v1/health for the node"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-disk-nearly-full
      - alert: GossipNoFailureTolerated
        expr: |
          max by (job, code) (gossip_data_problems{code="tolerance"}) == 1
          unless on (job, code) gossip_maintenance_findings
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: one more failed Raft voter makes maps, locks and counters unavailable. See /api/v1/health for the voter to restore"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-tolerance
      - alert: GossipVotersMissing
        expr: |
          max by (job, code) (gossip_data_problems{code="voters"}) == 1
          unless on (job, code) gossip_maintenance_findings
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: fewer Raft voters work than intended. See /api/v1/health for the voter to restore"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-voters
      - alert: GossipQuorumInOneZone
        expr: max by (job, code) (gossip_data_problems{code="zone-quorum"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the loss of one zone would make maps, locks and counters unavailable. See /api/v1/health for the voters"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-zone-quorum
      - alert: GossipLeaderLinkBroken
        expr: max by (job, code) (gossip_data_problems{code="leader-link"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a node reaches the Raft leader only through another node. Run gossip doctor between them"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-leader-link

      # The event bus and direct requests
      - alert: GossipEventBusUnreachable
        expr: |
          max by (job) (
            gossip_eventbus_unreachable > 0 or gossip_eventbus_unreachable_from > 0
            or gossip_reports{code=~"event-bus-unreachable|event-bus-port"}
          )
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: event bus messages between running nodes are lost. See /api/v1/health for the nodes and the cause"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-event-bus-unreachable
      - alert: GossipEventBusCertificateExpires
        expr: |
          max by (job) (gossip_reports{code="event-bus-certificate", severity="warning"})
          unless on (job) gossip_reports{code="event-bus-certificate", severity="critical"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: an event bus certificate expires soon. Renew it and restart the nodes that /api/v1/health names"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-event-bus-certificate
      - alert: GossipEventBusCertificateExpired
        expr: max by (job) (gossip_reports{code="event-bus-certificate", severity="critical"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: an event bus certificate has expired. Renew it and restart the nodes that /api/v1/health names"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-event-bus-certificate
      - alert: GossipRequestsFail
        expr: max by (job, request) (label_replace(gossip_reports{code="requests"}, "request", "$1", "subject", "(.*)"))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: direct requests named {{ $labels.request }} keep failing. See /api/v1/health for the members and the cause"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-requests

      # Keyed services and singletons
      - alert: GossipKeyedRequestsFail
        expr: max by (job, service) (label_replace(gossip_reports{code="keyed-requests"}, "service", "$1", "subject", "(.*)"))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: requests to the keyed service {{ $labels.service }} keep failing. See /api/v1/health for the cause"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-requests
      - alert: GossipKeyedLoadsFail
        expr: max by (job, service) (label_replace(gossip_reports{code="keyed-loads"}, "service", "$1", "subject", "(.*)"))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: the keyed service {{ $labels.service }} cannot load keys. Check its store; /api/v1/health names the members"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-loads
      - alert: GossipKeyedReleaseFails
        expr: |
          max by (job, service) (label_replace(gossip_reports{code="keyed-releases"}, "service", "$1", "subject", "(.*)"))
          or max by (job, service) (increase(gossip_keyed_release_failures_total[10m])) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: the keyed service {{ $labels.service }} could not release keys, which may have lost changes. See the logs of its servers"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-releases
      - alert: GossipKeyedTimersFail
        expr: max by (job, service) (label_replace(gossip_reports{code="keyed-timers"}, "service", "$1", "subject", "(.*)"))
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: timers of the keyed service {{ $labels.service }} keep failing. See /api/v1/health for the members and the cause"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-timers
      - alert: GossipKeyedTimersLate
        expr: max by (job, service) (gossip_keyed_timer_delay_seconds) >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: timers of the keyed service {{ $labels.service }} run late. Check the store or service that they call"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-timers-late
      # A hold ends after takeoverDelayMillis, so a longer duration would never be reached.
      - alert: GossipKeyedSavesHeld
        expr: gossip_keyed_saves_held > 0
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} holds the saves of {{ $labels.service }}, because a silent server may have taken its keys. Check for a network partition"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-saves-held
      - alert: GossipKeyedCutOff
        expr: gossip_keyed_cut_off > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} leaves keys of {{ $labels.service }} to servers that it cannot reach. Check for a network partition"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-cut-off
      - alert: GossipKeyedExclusiveDiffers
        expr: max by (job, service) (gossip_keyed_disagreeing_members) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the servers of {{ $labels.service }} disagree about exclusive, so some keys have no fencing token. Use the same options"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-keyed-exclusive
      - alert: GossipSingletonFails
        expr: max by (job, singleton) (label_replace(gossip_reports{code="singleton"}, "singleton", "$1", "subject", "(.*)"))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: the singleton {{ $labels.singleton }} keeps failing. See /api/v1/health for the cause"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-singleton
      - alert: GossipSingletonDuplicated
        expr: |
          sum by (job, singleton) (gossip_singleton_running{singleton!="(other)"}) > 1
          unless on (job, singleton) label_replace(gossip_reports{code="singleton"}, "singleton", "$1", "subject", "(.*)")
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: the singleton {{ $labels.singleton }} runs on {{ $value | printf \"%.0f\" }} members. Check for a network partition"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#singleton-duplicated

      # Processes
      - alert: GossipEventLoopBlocked
        expr: max by (job) (gossip_reports{code="event-loop-blocked"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: an event loop of the application is blocked. See /api/v1/health for the member"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-event-loop-blocked
      - alert: GossipCpuShortage
        expr: max by (job) (gossip_reports{code="cpu-shortage"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a member is short of CPU time. See /api/v1/health for the member"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-cpu-shortage
      - alert: GossipFileDescriptors
        expr: max by (job) (gossip_reports{code="file-descriptors"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a member is running out of file descriptors. See /api/v1/health for the member"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-file-descriptors
      - alert: GossipPeerSlow
        # The duration is longer than the range, so one high sample cannot fire the alert.
        expr: avg_over_time(gossip_health_score[2m]) > 2 and gossip_up == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} has a health score of {{ $value | printf \"%.0f\" }}. Check for CPU starvation, GC pauses and packet loss"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#peer-slow
      - alert: GossipPacketsLost
        # The duration is longer than the range, so one stall, as at startup, cannot fire the alert.
        expr: increase(gossip_drops_total{reason="buffer-full"}[5m]) > 0
        for: 6m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} keeps dropping packets because its receive buffer is full. Check for process stalls, and net.core.rmem_max"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#peer-slow
      - alert: GossipStoreFails
        expr: |
          increase(gossip_storage_failed_total[10m]) > 0
          or max without (code, severity) (gossip_cluster_findings{code="storage"})
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} cannot use its store, or had to write it again. Check the log, disk space and permissions"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#finding-storage
      - alert: GossipFault
        # The counter first appears with the value 1, so increase() misses the first error.
        expr: increase(gossip_errors_total[1h]) > 0 or (gossip_errors_total unless gossip_errors_total offset 1h) > 0
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} had an internal error in step {{ $labels.step }}. Report it with the stack trace from the log"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#internal-error
      - alert: GossipCertificateExpires
        # Lower the threshold if your certificates are renewed less than a week before they expire.
        expr: gossip_tls_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the TLS certificate of {{ $labels.instance }} expires within a week or has expired. Renew it"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#dashboard-certificate
      - alert: GossipGuesses
        expr: increase(gossip_logins_total{outcome="refused"}[10m]) > 20
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} has many failed logins. The gossip.audit log shows the client addresses"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#failed-logins

      # Findings that no rule above covers
      # Add the code of a new rule to this list, or its finding raises two alerts.
      - record: instance_code_severity:gossip_cluster_findings:other
        expr: |
          gossip_cluster_findings{
            code!~"failed|serving-alone|events-missed|agreement|udp-blocked|tcp-blocked|storage",
            code!~"quorum|recovery|data-(conflict|kept|discarded)|maps-(nearly-)?full|calls",
            code!~"disk-(failed|hanging|slow|nearly-full|too-small)|tolerance|voters|zone-quorum|leader-link",
            code!~"event-bus-(unreachable|port|certificate)|requests",
            code!~"keyed-(requests|loads|releases|timers(-late)?|saves-held|cut-off|exclusive)|singleton",
            code!~"event-loop-blocked|cpu-shortage|file-descriptors"
          }
          unless on (job, instance, code) gossip_maintenance_findings
      - alert: GossipClusterCritical
        expr: max by (job, code) (instance_code_severity:gossip_cluster_findings:other{severity="critical"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: critical health finding {{ $labels.code }}. See /api/v1/health or gossip top"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#other-findings
      - alert: GossipPeerInTrouble
        # The excluded warnings need no immediate action. The second line is for an application's
        # own Micrometer registry, which has no findings.
        expr: |
          instance_code_severity:gossip_cluster_findings:other{severity="warning", code!~"suspect|unseen|left|not-ready|drift|foreign|web"}
          or (gossip_problems > 0 unless on (job, instance) gossip_cluster_health)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: {{ $labels.instance }} reports a problem{{ with $labels.code }} ({{ . }}){{ end }}. See /api/v1/health for details"
          runbook_url: http://127.0.0.1:8080/docs/operate.html#other-findings
