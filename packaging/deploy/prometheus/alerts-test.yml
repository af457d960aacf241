# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="quorate", instance="a"}', values: "1 0x30"}
      - {series: 'up{job="quorate", instance="b"}', values: "1x30"}
      - {series: 'quorate_node_ready{node="a"}', values: "0x30"}
      - {series: 'quorate_node_ready{node="b"}', values: "0x5 1x25"}
      - {series: 'quorate_node_ring_epoch{node="a"}', values: "1x30"}
      - {series: 'quorate_node_ring_epoch{node="b"}', values: "2x30"}
      - {series: 'quorate_node_requests_seconds_count{node="a", request="store", outcome="maybe_applied"}', values: "0+1x30"}
      - {series: 'quorate_node_requests_seconds_count{node="a", request="store", outcome="answered"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_count{node="b", request="store", outcome="answered"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_count{node="b", request="store", outcome="overloaded"}', values: "0+250x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="a", outcome="answered", le="0.1"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="a", outcome="answered", le="+Inf"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="b", outcome="answered", le="0.1"}', values: "0+500x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="b", outcome="answered", le="0.25"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="b", outcome="answered", le="+Inf"}', values: "0+1000x30"}
      - {series: 'quorate_node_used_bytes{node="a"}', values: "80x30"}
      - {series: 'quorate_node_used_bytes{node="b"}', values: "79x30"}
      - {series: 'quorate_node_used_bytes{node="c"}', values: "99x30"}
      - {series: 'quorate_node_allowed_bytes{node="a"}', values: "100x30"}
      - {series: 'quorate_node_allowed_bytes{node="b"}', values: "100x30"}
      - {series: 'quorate_node_allowed_bytes{node="c"}', values: "_x15 NaN NaN NaN NaN NaN NaN"}
      - {series: 'quorate_node_rate_limits{node="a"}', values: "0x30"}
      - {series: 'quorate_node_rate_limits{node="b"}', values: "1x30"}
      - {series: 'quorate_node_purge_blocked{node="a"}', values: "0x10 1x20"}
      - {series: 'quorate_node_purge_blocked{node="b"}', values: "1x30"}
      - {series: 'quorate_node_clock_offset_seconds{node="a"}', values: "-6x30"}
      - {series: 'quorate_node_clock_offset_seconds{node="b"}', values: "4x30"}
      - {series: 'quorate_node_floor_lead_seconds{node="a"}', values: "0x30"}
      - {series: 'quorate_node_floor_lead_seconds{node="b"}', values: "3600-60x30"}
      - {series: 'quorate_node_certificate_remaining_seconds{node="a"}', values: "1209599x30"}
      - {series: 'quorate_node_certificate_remaining_seconds{node="b"}', values: "1300000x30"}
      - {series: 'quorate_client_operations_total{instance="app", operation="get"}', values: "0+1000x30"}
      - {series: 'quorate_client_failures_total{instance="app", cause="validation"}', values: "0+500x30"}
      - {series: 'quorate_client_operations_total{instance="bad", operation="get"}', values: "0+1000x30"}
      - {series: 'quorate_client_failures_total{instance="bad", cause="replicas"}', values: "0+100x30"}
      - {series: 'quorate_client_not_sent_total{instance="app"}', values: "0x18 500x11"}
      - {series: 'quorate_client_not_sent_total{instance="bad"}', values: "0+100x30"}
      - {series: 'quorate_client_ring_healthy{instance="app"}', values: "1x30"}
      - {series: 'quorate_client_ring_healthy{instance="bad"}', values: "0x30"}
      - {series: 'quorate_client_repairs_dropped_total{instance="app"}', values: "0+5x60"}
      - {series: 'quorate_client_repairs_dropped_total{instance="bad"}', values: "0+5x60"}
      - {series: 'quorate_client_node_sick{instance="app", node="a"}', values: "0x60"}
      - {series: 'quorate_client_node_sick{instance="bad", node="a"}', values: "1x60"}
    # What is expected to fire, and with whom: everything else is silent.
    promql_expr_test:
      - expr: count by (alertname, instance, node) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateNodeDown", instance="a"}', value: 1}
          - {labels: '{alertname="QuorateNodeNotReady", node="a"}', value: 1}
          - {labels: '{alertname="QuorateRingsDiffer"}', value: 1}
          - {labels: '{alertname="QuorateNodeFailsRequests", node="a"}', value: 1}
          - {labels: '{alertname="QuorateNodeOverloaded", node="b"}', value: 1}
          - {labels: '{alertname="QuorateNodeNearlyFull", node="a"}', value: 1}
          - {labels: '{alertname="QuorateRateLimitsNearlyFull", node="b"}', value: 1}
          - {labels: '{alertname="QuoratePurgeBlocked", node="b"}', value: 1}
          - {labels: '{alertname="QuorateClockOff", node="a"}', value: 1}
          - {labels: '{alertname="QuorateClockSetBack", node="b"}', value: 1}
          - {labels: '{alertname="QuorateNodeSlow", node="b"}', value: 1}
          - {labels: '{alertname="QuorateCertificateExpires", node="a"}', value: 1}
          - {labels: '{alertname="QuorateOperationsFail", instance="bad"}', value: 1}
          - {labels: '{alertname="QuorateClusterOverloaded", instance="bad"}', value: 1}
          - {labels: '{alertname="QuorateRingUnhealthy", instance="bad"}', value: 1}
          - {labels: '{alertname="QuorateRepairsDropped", instance="app"}', value: 1}
  # Three clusters lose a pod every ten minutes: one with N = 3, one of 0.7.0, and one with N = 5.
  - interval: 1m
    input_series:
      - {series: 'up{job="quorate", namespace="three", node="0"}', values: "1x10 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="three", node="0"}', values: "1x10 stale"}
      - {series: 'up{job="quorate", namespace="three", node="1"}', values: "1x20 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="three", node="1"}', values: "1x20 stale"}
      - {series: 'up{job="quorate", namespace="three", node="2"}', values: "1x30 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="three", node="2"}', values: "1x30 stale"}
      - {series: 'quorate_node_ring_members{job="quorate", namespace="three", node="2"}', values: "3x30 stale"}
      - {series: 'quorate_node_ring_spare_replicas{job="quorate", namespace="three", node="2"}', values: "1x30 stale"}
      - {series: 'up{job="quorate", namespace="old", node="0"}', values: "1x10 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="old", node="0"}', values: "1x10 stale"}
      - {series: 'up{job="quorate", namespace="old", node="1"}', values: "1x20 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="old", node="1"}', values: "1x20 stale"}
      - {series: 'up{job="quorate", namespace="old", node="2"}', values: "1x30 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="old", node="2"}', values: "1x30 stale"}
      - {series: 'quorate_node_ring_members{job="quorate", namespace="old", node="2"}', values: "3x30 stale"}
      - {series: 'up{job="quorate", namespace="five", node="0"}', values: "1x10 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="five", node="0"}', values: "1x10 stale"}
      - {series: 'up{job="quorate", namespace="five", node="1"}', values: "1x20 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="five", node="1"}', values: "1x20 stale"}
      - {series: 'up{job="quorate", namespace="five", node="2"}', values: "1x30 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="five", node="2"}', values: "1x30 stale"}
      - {series: 'up{job="quorate", namespace="five", node="3"}', values: "1x40 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="five", node="3"}', values: "1x40 stale"}
      - {series: 'up{job="quorate", namespace="five", node="4"}', values: "1x50 stale"}
      - {series: 'quorate_node_ready{job="quorate", namespace="five", node="4"}', values: "1x50 stale"}
      - {series: 'quorate_node_ring_members{job="quorate", namespace="five", node="4"}', values: "5x50 stale"}
      - {series: 'quorate_node_ring_spare_replicas{job="quorate", namespace="five", node="4"}', values: "2x50 stale"}
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="QuorateNodeMissing", namespace="three"}', value: 1}
          - {labels: '{alertname="QuorateNodeMissing", namespace="old"}', value: 1}
          - {labels: '{alertname="QuorateNodeMissing", namespace="five"}', value: 1}
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 23m
        exp_samples:
          - {labels: '{alertname="QuorateNodeMissing", namespace="three"}', value: 1}
          - {labels: '{alertname="QuorateNodeMissing", namespace="old"}', value: 1}
          - {labels: '{alertname="QuorateNodeMissing", namespace="five"}', value: 1}
          - {labels: '{alertname="QuorateQuorumLost", namespace="three"}', value: 1}
          - {labels: '{alertname="QuorateQuorumLost", namespace="old"}', value: 1}
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 33m
        exp_samples:
          - {labels: '{alertname="QuorateClusterGone", namespace="three"}', value: 1}
          - {labels: '{alertname="QuorateClusterGone", namespace="old"}', value: 1}
          - {labels: '{alertname="QuorateNodeMissing", namespace="five"}', value: 1}
          - {labels: '{alertname="QuorateQuorumLost", namespace="five"}', value: 1}
  # A slow disk, where one request in 1,000 is an atomic write.
  - interval: 1m
    input_series:
      - {series: 'quorate_node_requests_seconds_bucket{node="a", request="read", outcome="answered", le="0.1"}', values: "0+100000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="a", request="read", outcome="answered", le="1.0"}', values: "0+100000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="a", request="read", outcome="answered", le="+Inf"}', values: "0+100000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="a", request="accept", outcome="answered", le="0.1"}', values: "0+0x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="a", request="accept", outcome="answered", le="1.0"}', values: "0+100x30"}
      - {series: 'quorate_node_requests_seconds_bucket{node="a", request="accept", outcome="answered", le="+Inf"}', values: "0+100x30"}
    promql_expr_test:
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateNodeSlow", node="a"}', value: 1}
