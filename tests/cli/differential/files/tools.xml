<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="5" admin_epoch="1" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-batch-limit" name="batch-limit" value="5"/>
        <nvpair id="cib-bootstrap-options-cluster-delay" name="cluster-delay" value="60s"/>
      </cluster_property_set>
      <cluster_property_set id="extra">
        <nvpair id="extra-cluster-delay" name="cluster-delay" value="30s"/>
        <nvpair id="extra-migration-limit" name="migration-limit" value="3"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="1"/>
          <nvpair id="nodes-1-room" name="room" value="a"/>
        </instance_attributes>
        <utilization id="load-1">
          <nvpair id="load-1-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="A-params">
          <nvpair id="A-params-fake" name="fake" value="x"/>
          <nvpair id="A-params-passwd" name="passwd" value="p"/>
        </instance_attributes>
        <meta_attributes id="A-meta">
          <nvpair id="A-meta-priority" name="priority" value="1"/>
        </meta_attributes>
        <operations>
          <op id="A-monitor" name="monitor" interval="10s" timeout="30s"/>
        </operations>
      </primitive>
      <primitive id="B" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="B-meta">
          <nvpair id="B-meta-priority" name="priority" value="1"/>
        </meta_attributes>
        <meta_attributes id="B-more">
          <nvpair id="B-more-priority" name="priority" value="2"/>
        </meta_attributes>
      </primitive>
      <primitive id="off" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="off-meta_attributes">
          <nvpair id="off-meta_attributes-target-role" name="target-role" value="Stopped"/>
          <nvpair id="off-meta_attributes-is-managed" name="is-managed" value="false"/>
        </meta_attributes>
      </primitive>
      <template id="base" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="base-params">
          <nvpair id="base-params-fake" name="fake" value="t"/>
        </instance_attributes>
      </template>
      <primitive id="T" template="base" description="old"/>
      <group id="G">
        <primitive id="G1" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="G1-meta">
            <nvpair id="G1-meta-priority" name="priority" value="3"/>
          </meta_attributes>
        </primitive>
        <primitive id="G2" class="ocf" provider="pacemaker" type="Dummy"/>
        <meta_attributes id="G-meta">
          <nvpair id="G-meta-is-managed" name="is-managed" value="true"/>
        </meta_attributes>
      </group>
      <clone id="C-clone">
        <primitive id="C" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="C-meta">
            <nvpair id="C-meta-priority" name="priority" value="4"/>
            <nvpair id="C-meta-critical" name="critical" value="true"/>
          </meta_attributes>
        </primitive>
        <meta_attributes id="C-clone-meta">
          <nvpair id="C-clone-meta-is-managed" name="is-managed" value="true"/>
          <nvpair id="C-clone-meta-critical" name="critical" value="true"/>
        </meta_attributes>
      </clone>
      <clone id="P-clone">
        <primitive id="P" class="ocf" provider="pacemaker" type="Stateful"/>
        <meta_attributes id="P-clone-meta">
          <nvpair id="P-clone-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="cli-prefer-A" rsc="A" role="Started" node="n1" score="INFINITY"/>
      <rsc_location id="cli-ban-A-on-n2" rsc="A" role="Started" node="n2" score="-INFINITY"/>
      <rsc_location id="cli-ban-B-on-n2" rsc="B" role="Started">
        <rule id="cli-ban-B-on-n2-rule" score="-INFINITY" boolean-op="and">
          <expression id="cli-ban-B-on-n2-expr" attribute="#uname" operation="eq" value="n2" type="string"/>
          <date_expression id="cli-ban-B-on-n2-lifetime" operation="lt" end="2020-01-01 00:00:00Z"/>
        </rule>
      </rsc_location>
      <rsc_location id="cli-ban-G-on-n3" rsc="G" role="Started">
        <rule id="cli-ban-G-on-n3-rule" score="-INFINITY" boolean-op="and">
          <expression id="cli-ban-G-on-n3-expr" attribute="#uname" operation="eq" value="n3" type="string"/>
          <date_expression id="cli-ban-G-on-n3-lifetime" operation="lt" end="2999-01-01 00:00:00Z"/>
        </rule>
      </rsc_location>
      <rsc_location id="cli-ban-P-clone-on-n3" rsc="P-clone" role="Promoted" node="n3" score="-INFINITY"/>
      <rsc_colocation id="B-with-A" rsc="B" with-rsc="A" score="INFINITY"/>
      <rsc_colocation id="G-with-B" rsc="G" with-rsc="B" score="10"/>
      <rsc_colocation id="off-with-P" rsc="off" with-rsc="P-clone" with-rsc-role="Promoted" score="-5"/>
      <rsc_order id="A-then-B" first="A" then="B"/>
      <rsc_ticket id="off-needs" rsc="off" ticket="west"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-P" name="master-P" value="10"/>
          <nvpair id="status-1-ping" name="ping" value="100"/>
          <nvpair id="status-1-pong" name="pong" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="B" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="B_last_0" operation_key="B_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="A_last_0" operation_key="A_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="1288f58dba1271d66c624b5534366115"/>
            <lrm_rsc_op id="A_monitor_10000" operation_key="A_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="665e268804f761e689864312b032b22d"/>
          </lrm_resource>
          <lrm_resource id="off" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="off_last_0" operation_key="off_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="T" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="T_last_0" operation_key="T_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="440f1e1d800dbdb718d8ef30396771c3"/>
          </lrm_resource>
          <lrm_resource id="G1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="G1_last_0" operation_key="G1_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="G2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="G2_last_0" operation_key="G2_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="C" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="C_last_0" operation_key="C_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="P" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="P_last_0" operation_key="P_promote_0" operation="promote" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="B" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="B_last_0" operation_key="B_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="A_last_0" operation_key="A_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="1288f58dba1271d66c624b5534366115"/>
          </lrm_resource>
          <lrm_resource id="off" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="off_last_0" operation_key="off_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="T" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="T_last_0" operation_key="T_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="440f1e1d800dbdb718d8ef30396771c3"/>
          </lrm_resource>
          <lrm_resource id="G1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="G1_last_0" operation_key="G1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="G2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="G2_last_0" operation_key="G2_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="C" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="C_last_0" operation_key="C_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="P" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="P_last_0" operation_key="P_start_0" operation="start" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798350129" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="east" granted="true" owner="1" last-granted="1700000000"/>
      <ticket_state id="south" granted="false" standby="true"/>
    </tickets>
  </status>
</cib>
