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
