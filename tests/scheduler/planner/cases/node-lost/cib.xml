<!-- nodo1 is gone and nothing guards it: the address starts on nodo2. -->
<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="5" num_updates="7" crm_feature_set="3.16.2" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options"><nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="nodo1"/>
      <node id="2" uname="nodo2"/>
      <node id="3" uname="nodo3"/>
    </nodes>
    <resources>
      <primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="VIP-params"><nvpair id="VIP-params-ip" name="ip" value="192.168.1.230"/><nvpair id="VIP-params-cidr_netmask" name="cidr_netmask" value="24"/></instance_attributes>
        <operations><op id="VIP-monitor-10s" name="monitor" interval="10s" timeout="20s"/></operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-VIP-nodo1-INFINITY" rsc="VIP" node="nodo1" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="nodo1" in_ccm="false" crmd="offline" join="down" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="VIP_last_0" operation_key="VIP_start_0" operation="start" transition-key="1:2:0:00000001-0000-4000-8000-000000000001" transition-magic="0:0;1:2:0:00000001-0000-4000-8000-000000000001" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" op-digest="1da91976836b133b91f4f1c37f05e6b7"/>
            <lrm_rsc_op id="VIP_monitor_10000" operation_key="VIP_monitor_10000" operation="monitor" transition-key="1:2:0:00000001-0000-4000-8000-000000000001" transition-magic="0:0;1:2:0:00000001-0000-4000-8000-000000000001" call-id="10" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999000" op-digest="72f8abd2db0009f22335ee076210c590"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="nodo2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="VIP_last_0" operation_key="VIP_monitor_0" operation="monitor" transition-key="1:1:7:00000001-0000-4000-8000-000000000001" transition-magic="0:7;1:1:7:00000001-0000-4000-8000-000000000001" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699999000" op-digest="1da91976836b133b91f4f1c37f05e6b7"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="nodo3" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
        </instance_attributes>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="VIP_last_0" operation_key="VIP_monitor_0" operation="monitor" transition-key="1:1:7:00000001-0000-4000-8000-000000000001" transition-magic="0:7;1:1:7:00000001-0000-4000-8000-000000000001" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699999000" op-digest="1da91976836b133b91f4f1c37f05e6b7"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
