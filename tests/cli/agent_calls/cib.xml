<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="fencing" name="stonith-enabled" value="false"/>
        <nvpair id="policy" name="no-quorum-policy" value="freeze"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-site" name="site" value="east"/>
          <nvpair id="nodes-1-master-db" name="master-db" value="1001"/>
        </instance_attributes>
      </node>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-promotable" name="promotable" value="true"/>
          <nvpair id="db-clone-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <clone id="promoting-clone">
        <meta_attributes id="promoting-clone-meta_attributes">
          <nvpair id="promoting-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="promoting" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <clone id="demoting-clone">
        <meta_attributes id="demoting-clone-meta_attributes">
          <nvpair id="demoting-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="demoting" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <clone id="monitored-clone">
        <meta_attributes id="monitored-clone-meta_attributes">
          <nvpair id="monitored-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="monitored" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <primitive id="vm" template="base">
        <instance_attributes id="vm-instance_attributes">
          <nvpair id="vm-fake" name="fake" value="own"/>
        </instance_attributes>
      </primitive>
      <template id="base" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="base-instance_attributes">
          <nvpair id="base-state" name="state" value="/run/base"/>
        </instance_attributes>
        <utilization id="base-utilization">
          <nvpair id="base-disks" name="disks" value="2"/>
        </utilization>
      </template>
      <group id="web">
        <meta_attributes id="web-meta_attributes">
          <nvpair id="web-target-role" name="target-role" value="Started"/>
        </meta_attributes>
        <instance_attributes id="web-instance_attributes">
          <nvpair id="web-fake" name="fake" value="group"/>
        </instance_attributes>
        <primitive id="fs" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="fs-meta_attributes">
            <nvpair id="fs-priority" name="priority" value="3"/>
          </meta_attributes>
        </primitive>
        <primitive id="app" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-migration-threshold" name="migration-threshold" value="5"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-master-promoting" name="master-promoting" value="100"/>
          <nvpair id="status-1-rmq-node-attr-mq" name="rmq-node-attr-mq" value="rabbit@n1"/>
          <nvpair id="status-1-empty" name="empty" value=""/>
          <nvpair id="status-1-fail-count-vm.monitor_10000" name="fail-count-vm#monitor_10000" value="2"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation="promote" operation_key="db_promote_0" crm_feature_set="3.16.1" transition-key="10:1:0:00000000-0000-4000-8000-000000000000" transition-magic="0:0;10:1:0:00000000-0000-4000-8000-000000000000" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1700000010" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="promoting" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="promoting_last_0" operation="promote" operation_key="promoting_promote_0" crm_feature_set="3.16.1" transition-key="9:1:0:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:0:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="demoting" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="demoting_monitor_10000" operation="monitor" operation_key="demoting_monitor_10000" crm_feature_set="3.16.1" transition-key="8:1:8:00000000-0000-4000-8000-000000000000" transition-magic="0:8;8:1:8:00000000-0000-4000-8000-000000000000" call-id="8" rc-code="8" op-status="0" interval="10000" last-rc-change="1700000008" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="demoting_last_0" operation="demote" operation_key="demoting_demote_0" crm_feature_set="3.16.1" transition-key="9:1:0:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:0:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="monitored" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="monitored_last_0" operation="promote" operation_key="monitored_promote_0" crm_feature_set="3.16.1" transition-key="11:1:0:00000000-0000-4000-8000-000000000000" transition-magic="0:0;11:1:0:00000000-0000-4000-8000-000000000000" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1700000011" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="monitored_monitor_10000" operation="monitor" operation_key="monitored_monitor_10000" crm_feature_set="3.16.1" transition-key="9:1:8:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:8:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="10000" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vm_monitor_10000" operation="monitor" operation_key="vm_monitor_10000" crm_feature_set="3.16.1" transition-key="8:1:0:00000000-0000-4000-8000-000000000000" transition-magic="0:0;8:1:0:00000000-0000-4000-8000-000000000000" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1700000008" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="vm_last_0" operation="stop" operation_key="vm_stop_0" crm_feature_set="3.16.1" transition-key="9:1:0:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:0:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="fs" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="fs_last_0" operation="start" operation_key="fs_start_0" crm_feature_set="3.16.1" transition-key="12:1:0:00000000-0000-4000-8000-000000000000" transition-magic="0:0;12:1:0:00000000-0000-4000-8000-000000000000" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1700000012" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation="start" operation_key="app_start_0" crm_feature_set="3.16.1" transition-key="9:1:0:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:0:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-rmq-node-attr-mq" name="rmq-node-attr-mq" value="rabbit@n2"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation="start" operation_key="db_start_0" crm_feature_set="3.16.1" transition-key="10:1:0:00000000-0000-4000-8000-000000000000" transition-magic="0:0;10:1:0:00000000-0000-4000-8000-000000000000" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1700000010" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="promoting" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="promoting_last_0" operation="start" operation_key="promoting_start_0" crm_feature_set="3.16.1" transition-key="9:1:0:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:0:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="demoting" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="demoting_monitor_10000" operation="monitor" operation_key="demoting_monitor_10000" crm_feature_set="3.16.1" transition-key="8:1:0:00000000-0000-4000-8000-000000000000" transition-magic="0:0;8:1:0:00000000-0000-4000-8000-000000000000" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1700000008" exec-time="0" queue-time="0"/>
            <lrm_rsc_op id="demoting_last_0" operation="stop" operation_key="demoting_stop_0" crm_feature_set="3.16.1" transition-key="9:1:0:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:0:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="monitored" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="monitored_last_0" operation="monitor" operation_key="monitored_monitor_0" crm_feature_set="3.16.1" transition-key="9:1:7:00000000-0000-4000-8000-000000000000" transition-magic="-1:193;9:1:7:00000000-0000-4000-8000-000000000000" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1700000099" exec-time="0" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="false" crmd="offline" join="down" expected="down"/>
  </status>
</cib>
