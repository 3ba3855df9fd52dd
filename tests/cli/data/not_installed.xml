<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
    </nodes>
    <resources>
      <group id="storage">
        <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"/>
      </group>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fs" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="fs_last_0" operation_key="fs_monitor_0" operation="monitor" call-id="1" rc-code="5" op-status="0" interval="0" transition-key="1:1:7:u" exit-reason="Setup problem: couldn't find command: modprobe"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
