<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="9" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-master-db" name="master-db" value="10"/>
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-master-db" name="master-db" value="5"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <clone id="db-clone">
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op name="demote" interval="0s" timeout="10s" id="db-demote-interval-0s"/>
            <op name="monitor" interval="10s" timeout="20s" role="Promoted" id="db-monitor-interval-10s"/>
            <op name="monitor" interval="11s" timeout="20s" role="Unpromoted" id="db-monitor-interval-11s"/>
            <op name="notify" interval="0s" timeout="5s" id="db-notify-interval-0s"/>
            <op name="promote" interval="0s" timeout="10s" id="db-promote-interval-0s"/>
            <op name="reload-agent" interval="0s" timeout="10s" id="db-reload-agent-interval-0s"/>
            <op name="start" interval="0s" timeout="20s" id="db-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="db-stop-interval-0s"/>
          </operations>
        </primitive>
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="db-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="VIP" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op name="migrate_from" interval="0s" timeout="20s" id="VIP-migrate_from-interval-0s"/>
          <op name="migrate_to" interval="0s" timeout="20s" id="VIP-migrate_to-interval-0s"/>
          <op name="monitor" interval="10s" timeout="20s" id="VIP-monitor-interval-10s"/>
          <op name="reload" interval="0s" timeout="20s" id="VIP-reload-interval-0s"/>
          <op name="start" interval="0s" timeout="20s" id="VIP-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="VIP-stop-interval-0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="order-db-clone-VIP-mandatory" first="db-clone" then="VIP" first-action="promote" then-action="start"/>
      <rsc_colocation id="colocation-VIP-db-clone-INFINITY" rsc="VIP" with-rsc="db-clone" rsc-role="Started" with-rsc-role="Unpromoted" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798661688" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="db_monitor_10000" operation_key="db_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:8;4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="4" rc-code="8" op-status="0" interval="10000" last-rc-change="1798661688" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="VIP" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="VIP_last_0" operation_key="VIP_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798661688" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798661688" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="db_monitor_11000" operation_key="db_monitor_11000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="11000" last-rc-change="1798661688" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="VIP" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="VIP_last_0" operation_key="VIP_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="11:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;11:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1798661688" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="VIP_monitor_10000" operation_key="VIP_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="12:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;12:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="12" rc-code="0" op-status="0" interval="10000" last-rc-change="1798661688" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
