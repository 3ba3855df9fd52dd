<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="se" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
    </nodes>
    <resources>
      <primitive id="x" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="y" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="z" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="w" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="v" class="ocf" provider="pacemaker" type="Dummy"/>
      <group id="g">
        <primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="b" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="k">
        <primitive id="q" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <clone id="ku">
        <meta_attributes id="m">
          <nvpair id="mp" name="globally-unique" value="true"/>
        </meta_attributes>
        <primitive id="u" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <clone id="kg">
        <group id="gg">
          <primitive id="gq" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="s1">
          <nvpair id="f1" name="fail-count-x" value="3"/>
          <nvpair id="f2" name="fail-count-gone" value="4"/>
          <nvpair id="f3" name="fail-count-gone2#start_0" value="5"/>
          <nvpair id="f4" name="fail-count-u:0#start_0" value="6"/>
          <nvpair id="f5" name="fail-count-y" value="1"/>
          <nvpair id="f6" name="fail-count-y#start_0" value="2"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="x" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="x_start_0" on_node="n1" operation_key="x_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
            <lrm_rsc_op id="x_notify_0" on_node="n1" operation_key="x_notify_0" operation="notify" call-id="2" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
            <lrm_rsc_op id="x_last_failure_0" on_node="n1" operation_key="x_notify_0" operation="notify" call-id="3" rc-code="1" op-status="0" interval="0" transition-key="1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:1;1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="y" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="y_last_failure_0" on_node="n1" operation_key="y_monitor_0" operation="monitor" call-id="3" rc-code="5" op-status="0" interval="0" transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:5;1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="z" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="z_last_failure_0" on_node="n1" operation_key="z_monitor_0" operation="monitor" call-id="4" rc-code="1" op-status="7" interval="0" transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="7:1;1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="w" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="w_last_failure_0" on_node="n1" operation_key="w_monitor_0" operation="monitor" call-id="4" rc-code="5" op-status="7" interval="0" transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="7:5;1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="v" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="v_start_0" on_node="n1" operation_key="v_start_0" operation="start" call-id="4" rc-code="5" op-status="7" interval="0" transition-key="1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="7:5;1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
            <lrm_rsc_op id="v_stop_0" on_node="n1" operation_key="v_stop_0" operation="stop" call-id="5" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="a" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="a_last_failure_0" on_node="n1" operation_key="a_monitor_0" operation="monitor" call-id="5" rc-code="5" op-status="0" interval="0" transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:5;1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="q" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="q_last_failure_0" on_node="n1" operation_key="q_monitor_0" operation="monitor" call-id="5" rc-code="5" op-status="0" interval="0" transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:5;1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="u:0" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="u:0_last_failure_0" on_node="n1" operation_key="u:0_monitor_0" operation="monitor" call-id="5" rc-code="5" op-status="0" interval="0" transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:5;1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
          <lrm_resource id="gq" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gq_last_failure_0" on_node="n1" operation_key="gq_monitor_0" operation="monitor" call-id="5" rc-code="5" op-status="0" interval="0" transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:5;1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="1600000000" exec-time="1" queue-time="0" crm_feature_set="3.16.1"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
