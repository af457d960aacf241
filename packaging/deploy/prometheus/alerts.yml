# Alert rules for Prometheus. The job that scrapes the nodes is called quorate.
# Job and namespace tell clusters apart, so every sum keeps both: two clusters may have nodes of the same name.
groups:
  - name: quorate-nodes
    rules:
      - alert: QuorateNodeDown
        expr: up{job="quorate"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Each key has one replica less. If a second node fails, keys on both lose their quorum."
      # An evicted pod leaves the targets, so these three go by what the other nodes report.
      - alert: QuorateNodeMissing
        expr: max by (job, namespace) (quorate_node_ring_members) - count by (job, namespace) (quorate_node_ready) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} of the members do not report"
          description: "'quorate ring' shows whether they run. Look for pods that are evicted or pending."
      # Nodes before 0.8.0 count as having one spare replica.
      - alert: QuorateQuorumLost
        expr: >
          max by (job, namespace) (quorate_node_ring_members) - sum by (job, namespace) (quorate_node_ready)
          > (max by (job, namespace) (quorate_node_ring_spare_replicas) or group by (job, namespace) (quorate_node_ready))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} of the members are gone or not ready"
          description: "Keys that have most of their replicas on them have no quorum. 'quorate ring' names the members: start them."
      - alert: QuorateClusterGone
        expr: group by (job, namespace) (max_over_time(quorate_node_ready[1d])) unless group by (job, namespace) (quorate_node_ready)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.job }} reports any more"
          description: "Start the nodes. If the cluster was removed on purpose, silence this for a day."
      - alert: QuorateNodeNotReady
        expr: quorate_node_ready == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has not been ready for 15 minutes"
          description: "GET /readyz on the node names the reason."
      # The node has itself waited for 30 s.
      - alert: QuorateNodeStalled
        expr: quorate_node_stalled == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.node }} hangs or has failed"
          description: "Stop no other node: keys would lose their quorum. Check its disk. 'quorate ring' names the next step: see docs/recovery.md."
      - alert: QuorateNodeDamaged
        expr: quorate_node_damaged == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} cannot read some of its keys"
          description: "Stop no other node. 'quorate ring' names the next step: see docs/recovery.md."
      # The node has itself waited for a quarter of an hour. It does not count peers that are down, which have their own alert.
      - alert: QuorateNodeBehind
        expr: quorate_node_behind == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} may lack writes: its comparison with the other replicas is overdue"
          description: "Some keys may have one copy less. 'quorate ring' names the cause and the next step: see docs/observability.md."
      - alert: QuorateRingsDiffer
        expr: max by (job, namespace) (quorate_node_ring_epoch) != min by (job, namespace) (quorate_node_ring_epoch)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Nodes have served rings of different epochs for 10 minutes"
          description: "Restart the nodes of the lower epoch with the new member list."
      - alert: QuorateNodeFailsRequests
        expr: sum by (job, namespace, node) (rate(quorate_node_requests_seconds_count{outcome="maybe_applied"}[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The storage engine of {{ $labels.node }} fails"
          description: "The log of the node has the cause."
      - alert: QuorateNodeOverloaded
        expr: >
          sum by (job, namespace, node) (rate(quorate_node_requests_seconds_count{outcome="overloaded"}[5m]))
          / sum by (job, namespace, node) (rate(quorate_node_requests_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} refuses {{ $value | humanizePercentage }} of its requests"
          description: "It has no space left, or more requests than it can take."
      - alert: QuorateNodeNearlyFull
        expr: quorate_node_used_bytes / quorate_node_allowed_bytes >= 0.8
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its space"
          description: "At 100% it refuses new data. Delete keys or add space: see docs/capacity.md."
      - alert: QuorateRateLimitsNearlyFull
        expr: quorate_node_used_bytes / quorate_node_allowed_bytes >= 0.7 and quorate_node_rate_limits == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its space, and holds rate limits"
          description: "From 75% it refuses new windows, which can stop logins. Delete keys or add space: see docs/capacity.md."
      - alert: QuoratePurgeBlocked
        expr: quorate_node_purge_blocked == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has been unable to purge dead atomic keys for 15 minutes"
          description: "Their records pile up. 'quorate ring' names the obstacle: see docs/capacity.md."
      - alert: QuorateClockOff
        expr: abs(quorate_node_clock_offset_seconds) > 5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.node }} is {{ $value | humanizeDuration }} off the other members'"
          description: "From 10 s on, writes are refused. Correct the clock: see docs/recovery.md."
      - alert: QuorateClockSetBack
        expr: quorate_node_floor_lead_seconds > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} refuses all atomic writes for another {{ $value | humanizeDuration }}"
          description: "Its clock was set back. 'quorate ring' names the step: see docs/recovery.md."
      # Writes also count by themselves, or many reads from memory would hide a slow disk.
      - alert: QuorateNodeSlow
        expr: >
          histogram_quantile(0.99, sum by (job, namespace, node, le) (rate(quorate_node_requests_seconds_bucket{outcome="answered"}[5m]))) > 0.1
          or histogram_quantile(0.99, sum by (job, namespace, node, le)
          (rate(quorate_node_requests_seconds_bucket{outcome="answered", request=~"store|prepare|queued_prepare|accept"}[5m]))) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One in 100 requests or writes to {{ $labels.node }} takes {{ $value | humanizeDuration }} or longer"
          description: "Look at the disk, garbage collections and the processor of the node."
      - alert: QuorateCertificateExpires
        expr: quorate_node_certificate_remaining_seconds < 14 * 24 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.node }} expires in {{ $value | humanizeDuration }}"
          description: "Replace its files: new connections use them within 10 s."
  - name: quorate-clients
    rules:
      - alert: QuorateOperationsFail
        expr: >
          sum by (job, namespace, instance) (rate(quorate_client_failures_total{cause!~"validation|cancelled|closed"}[5m]))
          / sum by (job, namespace, instance) (rate(quorate_client_operations_total[5m])) > 0.001
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the operations of {{ $labels.instance }} fail"
          description: "quorate_client_failures_total tells the causes apart."
      - alert: QuorateClusterOverloaded
        expr: sum by (job, namespace, instance) (rate(quorate_client_not_sent_total[2m])) > 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} leaves {{ $value | humanize }} operations a second unsent"
          description: "The cluster is overloaded, or does not answer. Lower the load, or add capacity. A restart of the client does not help."
      - alert: QuorateRingUnhealthy
        expr: quorate_client_ring_healthy == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot trust its view of the ring"
          description: "No node has confirmed it recently, or a node contradicts it: see ringHealth() and the log of the client."
      - alert: QuorateRepairsDropped
        expr: sum by (job, namespace, instance) (rate(quorate_client_repairs_dropped_total[15m])) > 0 unless max by (job, namespace, instance) (quorate_client_node_sick) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} drops read repairs although no node is unhealthy"
          description: "Replicas diverge faster than they are repaired."
