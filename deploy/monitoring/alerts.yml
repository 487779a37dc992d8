# Alerting rules for nodes and hosts. They need the labels node and raft_cluster; see docs/operate/monitoring.md.
groups:
  - name: raft
    rules:
      - alert: RaftNoLeader
        # The best view counts, because one host may be cut off. A host that waits to be added knows no groups.
        expr: max by (raft_cluster) (raft_leader) == 0 or min by (raft_cluster) (raft_groups_leaderless and raft_groups > 0) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A group of {{ $labels.raft_cluster }} has no leader: see 'raft diagnose', or on hosts 'raft groups --problems'"
      - alert: RaftProblem
        expr: max by (raft_cluster, code) (raft_problems{severity!="WARNING"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.raft_cluster }} has the problem {{ $labels.code }}: 'raft diagnose' says what to do"
      - alert: RaftMemoryRunsOut
        expr: max by (raft_cluster, node) (raft_problems{code=~"HEAP_LOW|HEAP_FULL"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has used 80 % of the room in its memory budget: remove data, or raise -Xmx"
      - alert: RaftMemberMissing
        expr: group by (raft_cluster, node) (last_over_time(raft_readiness[1h])) unless on (raft_cluster, node) raft_readiness
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} reports no more: start it, unless it was removed"
      - alert: RaftClusterMissing
        expr: group by (raft_cluster) (last_over_time(raft_readiness[1d])) unless on (raft_cluster) raft_readiness
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No member of {{ $labels.raft_cluster }} reports: start them, or check the scraping"
      - alert: RaftMemberNotReady
        expr: raft_readiness{state="ready"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is not ready: its health says why"
      - alert: RaftFrequentElections
        expr: >
          sum by (raft_cluster) (increase(raft_elections_total[15m])) > 5
          or sum by (raft_cluster) (increase(raft_host_elections_total[15m])) > 5 * max by (raft_cluster) (raft_groups)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.raft_cluster }} elects often: look for pauses, slow disks and lost packets"
      - alert: RaftSlowDisk
        expr: histogram_quantile(0.99, rate(raft_sync_seconds_bucket[5m]) or rate(raft_host_sync_seconds_bucket[5m])) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} syncs slowly: check its disk, and what else uses it"
      - alert: RaftOverloaded
        expr: rate(raft_refusals_total{reason="overloaded"}[2m]) > 0 or rate(raft_host_refusals_total{reason="overloaded"}[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} refuses requests: send less at a time, or find what is slow"
      - alert: RaftCertificateExpires
        expr: max by (raft_cluster, node) (raft_problems{code="CERTIFICATE_EXPIRING"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.node }} expires soon: renew it"
      - alert: RaftTlsFilesUnusable
        expr: raft_tls_reload_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} cannot use its new TLS files: its log says why"
