# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="quorate", namespace="sick", instance="a"}', values: "1 0x30"}
      - {series: 'up{job="quorate", namespace="sick", instance="b"}', values: "1x30"}
      - {series: 'quorate_node_ready{job="quorate", namespace="sick", node="a"}', values: "0x30"}
      - {series: 'quorate_node_ready{job="quorate", namespace="sick", node="b"}', values: "0x5 1x25"}
      - {series: 'quorate_node_ring_epoch{job="quorate", namespace="sick", node="a"}', values: "1x30"}
      - {series: 'quorate_node_ring_epoch{job="quorate", namespace="sick", node="b"}', values: "2x30"}
      - {series: 'quorate_node_requests_seconds_count{job="quorate", namespace="sick", node="a", request="store", outcome="maybe_applied"}', values: "0+1x30"}
      - {series: 'quorate_node_requests_seconds_count{job="quorate", namespace="sick", node="a", request="store", outcome="answered"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_count{job="quorate", namespace="sick", node="b", request="store", outcome="answered"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_count{job="quorate", namespace="sick", node="b", request="store", outcome="overloaded"}', values: "0+250x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="sick", node="a", outcome="answered", le="0.1"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="sick", node="a", outcome="answered", le="+Inf"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="sick", node="b", outcome="answered", le="0.1"}', values: "0+500x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="sick", node="b", outcome="answered", le="0.25"}', values: "0+1000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="sick", node="b", outcome="answered", le="+Inf"}', values: "0+1000x30"}
      - {series: 'quorate_node_used_bytes{job="quorate", namespace="sick", node="a"}', values: "80x30"}
      - {series: 'quorate_node_used_bytes{job="quorate", namespace="sick", node="b"}', values: "79x30"}
      - {series: 'quorate_node_used_bytes{job="quorate", namespace="sick", node="c"}', values: "99x30"}
      - {series: 'quorate_node_allowed_bytes{job="quorate", namespace="sick", node="a"}', values: "100x30"}
      - {series: 'quorate_node_allowed_bytes{job="quorate", namespace="sick", node="b"}', values: "100x30"}
      - {series: 'quorate_node_allowed_bytes{job="quorate", namespace="sick", node="c"}', values: "_x15 NaN NaN NaN NaN NaN NaN"}
      - {series: 'quorate_node_rate_limits{job="quorate", namespace="sick", node="a"}', values: "0x30"}
      - {series: 'quorate_node_rate_limits{job="quorate", namespace="sick", node="b"}', values: "1x30"}
      - {series: 'quorate_node_purge_blocked{job="quorate", namespace="sick", node="a"}', values: "0x10 1x20"}
      - {series: 'quorate_node_purge_blocked{job="quorate", namespace="sick", node="b"}', values: "1x30"}
      - {series: 'quorate_node_clock_offset_seconds{job="quorate", namespace="sick", node="a"}', values: "-6x30"}
      - {series: 'quorate_node_clock_offset_seconds{job="quorate", namespace="sick", node="b"}', values: "4x30"}
      - {series: 'quorate_node_floor_lead_seconds{job="quorate", namespace="sick", node="a"}', values: "0x30"}
      - {series: 'quorate_node_floor_lead_seconds{job="quorate", namespace="sick", node="b"}', values: "3600-60x30"}
      - {series: 'quorate_node_certificate_remaining_seconds{job="quorate", namespace="sick", node="a"}', values: "1209599x30"}
      - {series: 'quorate_node_certificate_remaining_seconds{job="quorate", namespace="sick", node="b"}', values: "1300000x30"}
      - {series: 'quorate_client_operations_total{job="quorate", namespace="sick", instance="app", operation="get"}', values: "0+1000x30"}
      - {series: 'quorate_client_failures_total{job="quorate", namespace="sick", instance="app", cause="validation"}', values: "0+500x30"}
      - {series: 'quorate_client_operations_total{job="quorate", namespace="sick", instance="bad", operation="get"}', values: "0+1000x30"}
      - {series: 'quorate_client_failures_total{job="quorate", namespace="sick", instance="bad", cause="replicas"}', values: "0+100x30"}
      - {series: 'quorate_client_not_sent_total{job="quorate", namespace="sick", instance="app"}', values: "0x18 500x11"}
      - {series: 'quorate_client_not_sent_total{job="quorate", namespace="sick", instance="bad"}', values: "0+100x30"}
      - {series: 'quorate_client_ring_healthy{job="quorate", namespace="sick", instance="app"}', values: "1x30"}
      - {series: 'quorate_client_ring_healthy{job="quorate", namespace="sick", instance="bad"}', values: "0x30"}
      - {series: 'quorate_client_repairs_dropped_total{job="quorate", namespace="sick", instance="app"}', values: "0+5x60"}
      - {series: 'quorate_client_repairs_dropped_total{job="quorate", namespace="sick", instance="bad"}', values: "0+5x60"}
      - {series: 'quorate_client_node_sick{job="quorate", namespace="sick", instance="app", node="a"}', values: "0x60"}
      - {series: 'quorate_client_node_sick{job="quorate", namespace="sick", instance="bad", node="a"}', values: "1x60"}
      - {series: 'quorate_node_stalled{job="quorate", namespace="sick", node="a"}', values: "0x19 1x10"}
      - {series: 'quorate_node_stalled{job="quorate", namespace="sick", node="b"}', values: "0x5 1 0x24"}
      - {series: 'quorate_node_damaged{job="quorate", namespace="sick", node="a"}', values: "0x30"}
      - {series: 'quorate_node_damaged{job="quorate", namespace="sick", node="b"}', values: "1x30"}
      - {series: 'quorate_node_behind{job="quorate", namespace="sick", node="a"}', values: "0x30"}
      - {series: 'quorate_node_behind{job="quorate", namespace="sick", node="b"}', values: "0x15 1x15"}
      - {series: 'quorate_node_ring_members{job="quorate", namespace="sick", node="a"}', values: "2x30"}
      # A healthy cluster with the same names, another epoch and far more traffic. It must neither raise an alert nor hide one.
      - {series: 'up{job="quorate", namespace="well", instance="a"}', values: "1x30"}
      - {series: 'quorate_node_ready{job="quorate", namespace="well", node="a"}', values: "1x30"}
      - {series: 'quorate_node_ring_epoch{job="quorate", namespace="well", node="a"}', values: "7x30"}
      - {series: 'quorate_node_ready{job="quorate", namespace="well", node="b"}', values: "1x30"}
      - {series: 'quorate_node_ring_epoch{job="quorate", namespace="well", node="b"}', values: "7x30"}
      - {series: 'quorate_node_ring_members{job="quorate", namespace="well", node="a"}', values: "2x30"}
      - {series: 'quorate_node_stalled{job="quorate", namespace="well", node="a"}', values: "0x30"}
      - {series: 'quorate_node_damaged{job="quorate", namespace="well", node="b"}', values: "0x30"}
      - {series: 'quorate_node_behind{job="quorate", namespace="well", node="b"}', values: "0x30"}
      - {series: 'quorate_node_requests_seconds_count{job="quorate", namespace="well", node="a", request="store", outcome="maybe_applied"}', values: "0x30"}
      - {series: 'quorate_node_requests_seconds_count{job="quorate", namespace="well", node="b", request="store", outcome="answered"}', values: "0+1000000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="well", node="b", outcome="answered", le="0.1"}', values: "0+1000000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="well", node="b", outcome="answered", le="0.25"}', values: "0+1000000x30"}
      - {series: 'quorate_node_requests_seconds_bucket{job="quorate", namespace="well", node="b", outcome="answered", le="+Inf"}', values: "0+1000000x30"}
      - {series: 'quorate_node_used_bytes{job="quorate", namespace="well", node="b"}', values: "10x30"}
      - {series: 'quorate_node_allowed_bytes{job="quorate", namespace="well", node="b"}', values: "100x30"}
      - {series: 'quorate_node_rate_limits{job="quorate", namespace="well", node="a"}', values: "1x30"}
      - {series: 'quorate_node_purge_blocked{job="quorate", namespace="well", node="b"}', values: "0x30"}
      - {series: 'quorate_node_clock_offset_seconds{job="quorate", namespace="well", node="a"}', values: "0x30"}
      - {series: 'quorate_node_floor_lead_seconds{job="quorate", namespace="well", node="b"}', values: "0x30"}
      - {series: 'quorate_node_certificate_remaining_seconds{job="quorate", namespace="well", node="a"}', values: "9000000x30"}
      - {series: 'quorate_client_operations_total{job="quorate", namespace="well", instance="bad", operation="get"}', values: "0+1000000x30"}
      - {series: 'quorate_client_not_sent_total{job="quorate", namespace="well", instance="bad"}', values: "0x30"}
      - {series: 'quorate_client_ring_healthy{job="quorate", namespace="well", instance="bad"}', values: "1x30"}
      - {series: 'quorate_client_node_sick{job="quorate", namespace="well", instance="app", node="a"}', values: "1x60"}
    # What is expected to fire, and with whom: everything else is silent.
    promql_expr_test:
      - expr: count by (alertname, namespace, instance, node) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="QuorateNodeDown", namespace="sick", instance="a"}', value: 1}
          - {labels: '{alertname="QuorateNodeNotReady", namespace="sick", node="a"}', value: 1}
          - {labels: '{alertname="QuorateNodeStalled", namespace="sick", node="a"}', value: 1}
          - {labels: '{alertname="QuorateNodeDamaged", namespace="sick", node="b"}', value: 1}
          - {labels: '{alertname="QuorateNodeBehind", namespace="sick", node="b"}', value: 1}
          - {labels: '{alertname="QuorateRingsDiffer", namespace="sick"}', value: 1}
          - {labels: '{alertname="QuorateNodeFailsRequests", namespace="sick", node="a"}', value: 1}
          - {labels: '{alertname="QuorateNodeOverloaded", namespace="sick", node="b"}', value: 1}
          - {labels: '{alertname="QuorateNodeNearlyFull", namespace="sick", node="a"}', value: 1}
          - {labels: '{alertname="QuorateRateLimitsNearlyFull", namespace="sick", node="b"}', value: 1}
          - {labels: '{alertname="QuoratePurgeBlocked", namespace="sick", node="b"}', value: 1}
          - {labels: '{alertname="QuorateClockOff", namespace="sick", node="a"}', value: 1}
          - {labels: '{alertname="QuorateClockSetBack", namespace="sick", node="b"}', value: 1}
          - {labels: '{alertname="QuorateNodeSlow", namespace="sick", node="b"}', value: 1}
          - {labels: '{alertname="QuorateCertificateExpires", namespace="sick", node="a"}', value: 1}
          - {labels: '{alertname="QuorateOperationsFail", namespace="sick", instance="bad"}', value: 1}
          - {labels: '{alertname="QuorateClusterOverloaded", namespace="sick", instance="bad"}', value: 1}
          - {labels: '{alertname="QuorateRingUnhealthy", namespace="sick", instance="bad"}', value: 1}
          - {labels: '{alertname="QuorateRepairsDropped", namespace="sick", instance="app"}', value: 1}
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
