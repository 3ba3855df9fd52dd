# Prometheus alert rules for Relevo. Scrape every node once, by its own address, and give each cluster a unique name.
#
# If a scrape target has a label `cluster` of its own, Prometheus renames Relevo's label to `exported_cluster`.
# The rules group by both labels, so that they never mix the series of two clusters.
groups:
  - name: relevo-critical
    rules:
      - alert: RelevoNoQuorum
        expr: max by (cluster, exported_cluster) (relevo_quorate or 0 * last_over_time(relevo_up{cluster!=""}[1d])) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No host of cluster {{ or $labels.exported_cluster $labels.cluster }} reports quorum."
          description: "Run 'relevo quorum status' on each node."

      # A slow stop or start after a standby is a planned move, unless something has failed or has been fenced.
      - alert: RelevoResourceDown
        expr: |
          sum by (cluster, exported_cluster, resource) (relevo_resource_active_here)
          < max by (cluster, exported_cluster, resource) (relevo_resource_wanted)
          unless on (cluster, exported_cluster) (
            relevo_operations_pending > 0
            and on (cluster, exported_cluster) changes(relevo_node_standby[10m]) > 0
            unless on (cluster, exported_cluster) increase(relevo_resource_failures_total[10m]) > 0
            unless on (cluster, exported_cluster) increase(relevo_fence_attempts_total[10m]) > 0)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} has fewer active instances than it should have."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoResourceNotPromoted
        expr: |
          sum by (cluster, exported_cluster, resource) (relevo_resource_promoted_here)
          < max by (cluster, exported_cluster, resource) (relevo_resource_promoted_wanted)
          unless on (cluster, exported_cluster) (
            relevo_operations_pending > 0
            and on (cluster, exported_cluster) changes(relevo_node_standby[10m]) > 0
            unless on (cluster, exported_cluster) increase(relevo_resource_failures_total[10m]) > 0
            unless on (cluster, exported_cluster) increase(relevo_fence_attempts_total[10m]) > 0)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} has fewer promoted instances than it should have."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoResourceDuplicated
        expr: |
          sum by (cluster, exported_cluster, resource) (relevo_resource_active_here)
          > max by (cluster, exported_cluster, resource) (relevo_resource_max_active)
          or sum by (cluster, exported_cluster, resource) (relevo_resource_promoted_here)
          > max by (cluster, exported_cluster, resource) (relevo_resource_max_promoted)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "Resource {{ $labels.resource }} is active or promoted on too many nodes."
          description: "The cluster may have a split brain. Run 'relevo status' on each node, and power off the nodes of one partition."

      - alert: RelevoNodeUnclean
        expr: max by (cluster, exported_cluster, node) (relevo_node_unclean and on (job, instance) relevo_quorate == 1) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} is unclean, so its resources cannot be recovered."
          description: "Run 'relevo stonith history show {{ $labels.node }}'."

      - alert: RelevoResourceBlocked
        expr: |
          max by (cluster, exported_cluster, resource) (relevo_resource_blocked) == 1
          unless on (cluster, exported_cluster, resource) relevo_resource_maintenance == 1
        labels: {severity: critical}
        annotations:
          summary: "The recovery of resource {{ $labels.resource }} is blocked."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoFencingFailed
        expr: max by (cluster, exported_cluster, target) (increase(relevo_fence_attempts_total{result="failed"}[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "An attempt to fence node {{ $labels.target }} has failed in the last 10 minutes."
          description: "Run 'relevo stonith history show {{ $labels.target }}'."

      - alert: RelevoWitnessSuspended
        expr: max by (cluster, exported_cluster) (relevo_witness_suspended) == 1
        labels: {severity: critical}
        annotations:
          summary: "The witness of cluster {{ or $labels.exported_cluster $labels.cluster }} has accepted a record twice, so no node can take over."
          description: "Run 'relevo quorum witness status'."

  - name: relevo-warning
    rules:
      - alert: RelevoHostNotScraped
        expr: |
          up == 0 and on (job) last_over_time(relevo_up[1d])
          unless on (job, instance) (last_over_time(relevo_node_info[1d]) and on (cluster, exported_cluster, node) relevo_node_standby == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."
          description: "Run 'relevo metrics status' on any node."

      - alert: RelevoDaemonsDown
        expr: |
          relevo_up{cluster!=""} == 0
          unless on (job, instance) (last_over_time(relevo_node_info[1d]) and on (cluster, exported_cluster, node) relevo_node_standby == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The cluster daemons on {{ $labels.instance }} are stopped, hung or in safe mode."
          description: "Run 'relevo cluster status' on that host."

      - alert: RelevoNodeOffline
        expr: |
          min by (cluster, exported_cluster, node) (relevo_node_online and on (job, instance) relevo_quorate == 1) == 0
          unless on (cluster, exported_cluster, node) relevo_node_standby == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is offline."
          description: "Run 'relevo status'."

      - alert: RelevoStandbyNodeOffline
        expr: |
          min by (cluster, exported_cluster, node) (relevo_node_online and on (job, instance) relevo_quorate == 1) == 0
          and on (cluster, exported_cluster, node) relevo_node_standby == 1
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has been in standby and offline for a day."
          description: "Run 'relevo cluster start' on that node."

      - alert: RelevoLinkDown
        expr: |
          relevo_link_up == 0
          unless on (cluster, exported_cluster, peer) label_replace(relevo_node_standby == 1, "peer", "$1", "node", "(.*)")
          unless on (job, instance) (last_over_time(relevo_node_info[1d]) and on (cluster, exported_cluster, node) relevo_node_standby == 1)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} is down."
          description: "Run 'relevo membership links' on that host."

      - alert: RelevoResourceFailed
        expr: |
          max by (cluster, exported_cluster, resource) (relevo_resource_failed) == 1
          unless on (cluster, exported_cluster, resource) relevo_resource_maintenance == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} has failed and has not been recovered."
          description: "Run 'relevo explain {{ $labels.resource }}'."

      - alert: RelevoResourceCrashLoop
        expr: |
          max by (cluster, exported_cluster, resource) (round(increase(relevo_resource_failures_total[30m]))) > 3
          unless on (cluster, exported_cluster, resource) relevo_resource_maintenance == 1
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} has failed more than 3 times in 30 minutes."
          description: "Run 'relevo history'."

      - alert: RelevoHealthCheckFailing
        expr: |
          max by (cluster, exported_cluster, resource) (relevo_resource_check_failing) == 1
          unless on (cluster, exported_cluster, resource) relevo_resource_maintenance == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "A health check of resource {{ $labels.resource }} fails on every node."
          description: "Run 'relevo status' to see the check and its last answer."

      - alert: RelevoSbdDiskLost
        expr: |
          max by (cluster, exported_cluster, node) (relevo_sbd_disks_lost) > 0
          unless on (cluster, exported_cluster, node) relevo_node_standby == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot use {{ $value }} of its SBD disks. Fencing needs a majority of the disks."
          description: "Run 'relevo fencing status'."

      - alert: RelevoWitnessProblem
        expr: relevo_witness_problem == 1 unless on (cluster, exported_cluster) relevo_witness_suspended == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The witness is unavailable, slow or damaged for {{ $labels.instance }}."
          description: "Run 'relevo quorum witness status' on that host."

      # A node that stays in standby, such as one that only votes, does not silence this rule for more than a day.
      - alert: RelevoNoTakeover
        expr: |
          max by (cluster, exported_cluster, resource) (relevo_resource_takeover_ready) == 0
          unless on (cluster, exported_cluster, resource) relevo_resource_maintenance == 1
          unless on (cluster, exported_cluster) relevo_node_maintenance == 1
          unless on (cluster, exported_cluster) (relevo_node_standby == 1 and min_over_time(relevo_node_standby[1d]) == 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "No other node is ready to take over resource {{ $labels.resource }}."
          description: "Run 'relevo doctor'."

      - alert: RelevoFrequentFailovers
        expr: |
          max by (cluster, exported_cluster, resource) (round(sum without (cause) (
            increase(relevo_failovers_total{cause=~"node_lost|node_fenced|quorum_lost|resource_failed|unknown"}[30m])))) > 3
          unless on (cluster, exported_cluster, resource) relevo_resource_maintenance == 1
        labels: {severity: warning}
        annotations:
          summary: "Resource {{ $labels.resource }} has had more than 3 unplanned failovers in 30 minutes."
          description: "Run 'relevo history'."

      - alert: RelevoOperationNearTimeout
        expr: |
          max by (cluster, exported_cluster, resource, action) (relevo_operation_timeout_ratio) > 0.8
          unless on (cluster, exported_cluster, resource) relevo_resource_maintenance == 1
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.action }} operation of {{ $labels.resource }} has used more than 80% of its timeout."
          description: "Run 'relevo resource config {{ $labels.resource }}', and consider a longer timeout."

      - alert: RelevoDaemonStalled
        expr: |
          relevo_stall_max_seconds > relevo_link_timeout_seconds / 2
          unless on (job, instance) (last_over_time(relevo_node_info[1d]) and on (cluster, exported_cluster, node) relevo_node_standby == 1)
        labels: {severity: warning}
        annotations:
          summary: "The membership daemon on {{ $labels.instance }} has stalled for more than half of link_timeout."
          description: "Run 'relevo doctor'."

      - alert: RelevoLongMaintenance
        expr: max by (cluster, exported_cluster) (relevo_maintenance) == 1
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ or $labels.exported_cluster $labels.cluster }}, or a part of it, has been in maintenance mode for a day."
          description: "Run 'relevo status'."

      - alert: RelevoConfigDrift
        expr: max by (cluster, exported_cluster) (relevo_config_drift) == 1
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "The configuration of cluster {{ or $labels.exported_cluster $labels.cluster }} has differed from the applied file for a day."
          description: "Run 'relevo apply FILE --check'."

      - alert: RelevoRestartNeeded
        expr: relevo_restart_needed == 1
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "An upgrade or a change of cluster.conf has been waiting for a restart on {{ $labels.instance }} for a day."
          description: "Run 'relevo cluster renew' on that host."

      - alert: RelevoFencingDisabled
        expr: max by (cluster, exported_cluster) (relevo_fencing_enabled) == 0
        for: 24h
        labels: {severity: warning}
        annotations:
          summary: "Fencing has been disabled in cluster {{ or $labels.exported_cluster $labels.cluster }} for a day."
          description: "Run 'relevo fencing status'."

      - alert: RelevoCertificateExpiring
        expr: min by (cluster, exported_cluster) (relevo_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The web certificate of cluster {{ or $labels.exported_cluster $labels.cluster }} expires in less than 14 days."
          description: "Run 'relevo host certificate' to inspect it."
