# Alerting rules for services over tables, on nodes or hosts; see docs/operate/monitoring.md.
groups:
  - name: raft-service
    rules:
      - alert: RaftFailedWork
        expr: max by (raft_cluster, raft_service) (raft_failed_work) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A timer, an event or a migration of {{ $labels.raft_service }} has failed: 'raft failed' says why"
      - alert: RaftServiceQuotaNearlyUsed
        expr: max by (raft_cluster, raft_service) (raft_service_quota_usage) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.raft_service }} has used 80 % of its quota: 'raft service' says for what"
