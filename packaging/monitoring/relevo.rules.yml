# Prometheus alert rules for Relevo. Scrape every node once, by its own address, and give each cluster a unique name.
groups:
  - name: relevo-critical
    rules:
      - alert: RelevoNoQuorum
        expr: max by (cluster) (relevo_quorate or 0 * last_over_time(relevo_up{cluster!=""}[1d])) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No host of cluster {{ $labels.cluster }} reports quorum."
          description: "Run 'relevo quorum status' on each node."

      - alert: RelevoResourceDown
        expr: sum by (cluster, resource) (relevo_resource_active_here) < max by (cluster, resource) (relevo_resource_wanted)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} has fewer active instances than it should have."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoResourceNotPromoted
        expr: sum by (cluster, resource) (relevo_resource_promoted_here) < max by (cluster, resource) (relevo_resource_promoted_wanted)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} has fewer promoted instances than it should have."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoResourceDuplicated
        expr: |
          sum by (cluster, resource) (relevo_resource_active_here) > max by (cluster, resource) (relevo_resource_max_active)
          or sum by (cluster, resource) (relevo_resource_promoted_here) > max by (cluster, resource) (relevo_resource_max_promoted)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} is active or promoted on too many nodes."
          description: "The cluster may have a split brain. Run 'relevo status' on each node, and power off the nodes of one partition."

      - alert: RelevoNodeUnclean
        expr: max by (cluster, node) (relevo_node_unclean and on (job, instance) relevo_quorate == 1) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} is unclean, so its resources cannot be recovered."
          description: "Run 'relevo stonith history show {{ $labels.node }}'."

      - alert: RelevoResourceBlocked
        expr: max by (cluster, resource) (relevo_resource_blocked) == 1
        labels: {severity: critical}
        annotations:
          summary: "The recovery of resource {{ $labels.resource }} is blocked."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoFencingFailed
        expr: max by (cluster, target) (increase(relevo_fence_attempts_total{result="failed"}[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "An attempt to fence node {{ $labels.target }} has failed in the last 10 minutes."
          description: "Run 'relevo stonith history show {{ $labels.target }}'."

  - name: relevo-warning
    rules:
      - alert: RelevoHostNotScraped
        expr: up == 0 and on (job) last_over_time(relevo_up[1d])
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."
          description: "Run 'relevo metrics status' on any node."

      - alert: RelevoDaemonsDown
        expr: relevo_up{cluster!=""} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The cluster daemons on {{ $labels.instance }} are stopped, hung or in safe mode."
          description: "Run 'relevo cluster status' on that host."

      - alert: RelevoNodeOffline
        expr: min by (cluster, node) (relevo_node_online and on (job, instance) relevo_quorate == 1) == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is offline."
          description: "Run 'relevo status'."

      - alert: RelevoLinkDown
        expr: relevo_link_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} is down."
          description: "Run 'relevo membership links' on that host."

      - alert: RelevoResourceFailed
        expr: max by (cluster, resource) (relevo_resource_failed) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} has failed and has not been recovered."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoNoTakeover
        expr: max by (cluster, resource) (relevo_resource_takeover_ready) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "No other node is ready to take over resource {{ $labels.resource }}."
          description: "Run 'relevo doctor'."

      - alert: RelevoFrequentFailovers
        expr: |
          max by (cluster, resource) (round(sum without (cause) (
            increase(relevo_failovers_total{cause=~"node_lost|node_fenced|quorum_lost|resource_failed|unknown"}[30m])))) > 3
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} has had more than 3 unplanned failovers in 30 minutes."
          description: "Run 'relevo history'."

      - alert: RelevoOperationNearTimeout
        expr: max by (cluster, resource, action) (relevo_operation_timeout_ratio) > 0.8
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.action }} operation of {{ $labels.resource }} has used more than 80% of its timeout."
          description: "Run 'relevo resource config {{ $labels.resource }}', and consider a longer timeout."

      - alert: RelevoDaemonStalled
        expr: relevo_stall_max_seconds > relevo_link_timeout_seconds / 2
        labels: {severity: warning}
        annotations:
          summary: "The membership daemon on {{ $labels.instance }} has stalled for more than half of link_timeout."
          description: "Run 'relevo doctor'."

      - alert: RelevoLongMaintenance
        expr: max by (cluster) (relevo_maintenance) == 1
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ $labels.cluster }}, or a part of it, has been in maintenance mode for a day."
          description: "Run 'relevo status'."

      - alert: RelevoConfigDrift
        expr: max by (cluster) (relevo_config_drift) == 1
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "The configuration of cluster {{ $labels.cluster }} has differed from the applied file for a day."
          description: "Run 'relevo apply FILE --check'."

      - alert: RelevoRestartNeeded
        expr: relevo_restart_needed == 1
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "An upgrade or a change of cluster.conf has been waiting for a restart on {{ $labels.instance }} for a day."
          description: "Run 'relevo cluster renew' on that host."

      - alert: RelevoFencingDisabled
        expr: max by (cluster) (relevo_fencing_enabled) == 0
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "Fencing has been disabled in cluster {{ $labels.cluster }} for a day."
          description: "Run 'relevo fencing status'."

      - alert: RelevoCertificateExpiring
        expr: min by (cluster) (relevo_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The web certificate of cluster {{ $labels.cluster }} expires in less than 14 days."
          description: "Run 'relevo host certificate' to inspect it."
