# promtool test rules alerts-test.yml
# Each alert is quiet for 20 good minutes, and fires in the bad ones that follow.
rule_files: [alerts.yml, server-alerts.yml, service-alerts.yml]
tests:
  - interval: 1m
    input_series:
      - series: raft_leader{raft_cluster="c",node="n1"}
        values: 1x20 0x20
    alert_rule_test:
      - {alertname: RaftNoLeader, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftNoLeader",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_readiness{raft_cluster="c",node="n1",state="ready"}
        values: 1x20 stale
    alert_rule_test:
      - {alertname: RaftMemberMissing, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftMemberMissing",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_readiness{raft_cluster="c",node="n1",state="ready"}
        values: 1x20 stale
    alert_rule_test:
      - {alertname: RaftClusterMissing, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftClusterMissing",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_readiness{raft_cluster="c",node="n1",state="ready"}
        values: 1x20 0x20
    alert_rule_test:
      - {alertname: RaftMemberNotReady, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftMemberNotReady",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_elections_total{raft_cluster="c",node="n1"}
        values: 1x20 2+1x20
    alert_rule_test:
      - {alertname: RaftFrequentElections, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftFrequentElections",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_sync_seconds_bucket{raft_cluster="c",node="n1",le="0.25"}
        values: 0+9x20 180x20
      - series: raft_sync_seconds_bucket{raft_cluster="c",node="n1",le="0.5"}
        values: 0+9x41
      - series: raft_sync_seconds_bucket{raft_cluster="c",node="n1",le="+Inf"}
        values: 0+9x41
    alert_rule_test:
      - {alertname: RaftSlowDisk, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftSlowDisk",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_refusals_total{raft_cluster="c",node="n1",reason="overloaded"}
        values: 0x20 1+9x20
    alert_rule_test:
      - {alertname: RaftOverloaded, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftOverloaded",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_problems{raft_cluster="c",node="n1",code="TASK_FAILING",severity="ERROR"}
        values: 0x20 1x20
      - series: raft_problems{raft_cluster="c",node="n1",code="CLOCK",severity="WARNING"}
        values: 1x40
    alert_rule_test:
      - {alertname: RaftProblem, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftProblem",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_problems{raft_cluster="c",node="n1",code="CERTIFICATE_EXPIRING",severity="WARNING"}
        values: 0x20 1x20
      - series: raft_tls_reload_failed{raft_cluster="c",node="n1"}
        values: 0x20 1x20
    alert_rule_test:
      - {alertname: RaftCertificateExpires, eval_time: 20m, exp_alerts: []}
      - {alertname: RaftTlsFilesUnusable, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 2}]
  - interval: 1m
    input_series:
      - series: raft_recipes_used_bytes{raft_cluster="c",node="n1"}
        values: 700x20 900x20
      - series: raft_recipes_quota_bytes{raft_cluster="c",node="n1"}
        values: 1000x40
      - series: raft_backups_total{raft_cluster="c",node="n1",outcome="saved"}
        values: 5x40
      - series: raft_backups_total{raft_cluster="c",node="n1",outcome="failed"}
        values: 0x20 1x20
      - series: raft_access_reload_failed{raft_cluster="c",node="n1"}
        values: 0x20 1x20
    alert_rule_test:
      - {alertname: RaftAccessFilesUnusable, eval_time: 20m, exp_alerts: []}
      - {alertname: RaftRecipesQuotaNearlyUsed, eval_time: 20m, exp_alerts: []}
      - {alertname: RaftBackupFails, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 3}]
  - interval: 1m
    input_series:
      - series: raft_failed_work{raft_cluster="c",node="n1",raft_service="s"}
        values: 0x20 1x20
      - series: raft_failed_work{raft_cluster="c",node="n2",raft_service="s"}
        values: 0x20 1x20
    alert_rule_test:
      - {alertname: RaftFailedWork, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftFailedWork",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  - interval: 1m
    input_series:
      - series: raft_service_quota_usage{raft_cluster="c",node="n1",raft_service="s"}
        values: 0.5x20 0.9x20
    alert_rule_test:
      - {alertname: RaftServiceQuotaNearlyUsed, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RaftServiceQuotaNearlyUsed",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: "{}", value: 1}]
  # Hosts.
  - interval: 1m
    input_series:
      - series: raft_groups{raft_cluster="c",node="h1"}
        values: 10x40
      - series: raft_groups_leaderless{raft_cluster="c",node="h1"}
        values: 0x20 1x20
      # h2 is cut off in the good minutes, and h3 waits to be added.
      - series: raft_groups{raft_cluster="c",node="h2"}
        values: 10x40
      - series: raft_groups_leaderless{raft_cluster="c",node="h2"}
        values: 10x20 1x20
      - series: raft_groups{raft_cluster="c",node="h3"}
        values: 0x40
      - series: raft_groups_leaderless{raft_cluster="c",node="h3"}
        values: 0x40
      - series: raft_problems{raft_cluster="c",node="h1",code="UNREACHABLE",severity="OUTAGE"}
        values: 0x20 1x20
      - series: raft_problems{raft_cluster="c",node="h1",code="HEAP_LOW",severity="WARNING"}
        values: 0x20 1x20
      - series: raft_host_elections_total{raft_cluster="c",node="h1",kind="k"}
        values: 0+1x20 30+10x20
      - series: raft_host_refusals_total{raft_cluster="c",node="h1",kind="k",reason="overloaded"}
        values: 0x20 1+9x20
      - series: raft_host_sync_seconds_bucket{raft_cluster="c",node="h1",kind="k",le="0.25"}
        values: 0+9x20 180x20
      - series: raft_host_sync_seconds_bucket{raft_cluster="c",node="h1",kind="k",le="0.5"}
        values: 0+9x41
      - series: raft_host_sync_seconds_bucket{raft_cluster="c",node="h1",kind="k",le="+Inf"}
        values: 0+9x41
    promql_expr_test:
      - {expr: ALERTS, eval_time: 20m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="RaftNoLeader"}', value: 1}
          - {labels: '{alertname="RaftProblem"}', value: 1}
          - {labels: '{alertname="RaftMemoryRunsOut"}', value: 1}
          - {labels: '{alertname="RaftFrequentElections"}', value: 1}
          - {labels: '{alertname="RaftOverloaded"}', value: 1}
          - {labels: '{alertname="RaftSlowDisk"}', value: 1}
