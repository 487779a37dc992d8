# Alerting rules for raft-server.jar, in addition to alerts.yml; see docs/operate/server.md.
groups:
  - name: raft-server
    rules:
      - alert: RaftRecipesQuotaNearlyUsed
        expr: max by (raft_cluster) (raft_recipes_used_bytes / raft_recipes_quota_bytes) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.raft_cluster }} has used 80 % of its quota: delete data, or raise the heap and the quota"
      - alert: RaftBackupFails
        expr: increase(raft_backups_total{outcome="failed"}[3h]) > 0 and ignoring (outcome) increase(raft_backups_total{outcome="saved"}[3h]) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} cannot save its backups: its log says why"
      - alert: RaftAccessFilesUnusable
        expr: raft_access_reload_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} cannot use its changed tokens or roles, and would not start with them: its log says why"
