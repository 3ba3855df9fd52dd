<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" cib-last-written="Tue Nov 14 22:13:20 2023" update-origin="n1" update-client="cibadmin" update-user="root">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-0" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-1" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-2" name="dc-version" value="2.1.5"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy" description="web server"/>
      <primitive id="off" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="off-meta">
          <nvpair id="off-meta-0" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <primitive id="F" class="ocf" provider="pacemaker" type="Dummy"/>
      <group id="G" description="a group">
        <primitive id="G1" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="G2" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="G3" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="G3-meta">
            <nvpair id="G3-meta-0" name="target-role" value="Stopped"/>
          </meta_attributes>
        </primitive>
      </group>
      <clone id="C-clone" description="a clone">
        <primitive id="C" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="C-p">
            <nvpair id="C-p-0" name="host_list" value="a b"/>
            <nvpair id="C-p-1" name="multiplier" value="100"/>
          </instance_attributes>
        </primitive>
      </clone>
      <clone id="S-clone">
        <meta_attributes id="S-meta">
          <nvpair id="S-meta-0" name="promotable" value="true"/>
          <nvpair id="S-meta-1" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="S" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <clone id="H-clone">
        <meta_attributes id="H-meta">
          <nvpair id="H-meta-0" name="clone-max" value="2"/>
        </meta_attributes>
        <group id="H">
          <primitive id="H1" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
      <bundle id="U" description="a bundle">
        <docker image="img" replicas="2"/>
        <network ip-range-start="10.0.0.5"/>
        <primitive id="U1" class="ocf" provider="pacemaker" type="Dummy"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="ban-A" rsc="A" node="n2" score="-INFINITY"/>
      <rsc_location id="no-S" rsc="S-clone" role="Promoted" node="n2" score="-INFINITY"/>
      <rsc_location id="at-past" rsc="A">
        <rule id="past" score="1">
          <date_expression id="past-e" operation="lt" end="2001-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="at-future" rsc="A">
        <rule id="future" score="1">
          <date_expression id="future-e" operation="gt" start="2200-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="at-range" rsc="A">
        <rule id="range" score="1">
          <date_expression id="range-e" operation="in_range" start="2019-01-01">
            <duration id="range-ed" months="2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="at-hours" rsc="A">
        <rule id="hours" score="1">
          <date_expression id="hours-e" operation="date_spec">
            <date_spec id="hours-ed" hours="9-16"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="at-years" rsc="A">
        <rule id="years" score="1">
          <date_expression id="years-e" operation="date_spec">
            <date_spec id="years-ed" years="2019-2020" months="2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="at-plain" rsc="A">
        <rule id="plain" score="1">
          <expression id="plain-e" attribute="x" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="at-two" rsc="A">
        <rule id="two" score="1">
          <date_expression id="two-e" operation="lt" end="2001-01-01"/>
          <date_expression id="two-e2" operation="gt" start="2200-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="at-nested" rsc="A">
        <rule id="nested" score="1">
          <expression id="nested-e" attribute="x" operation="defined"/>
          <rule id="nested-er" score="0">
            <date_expression id="nested-e2" operation="lt" end="2001-01-01"/>
          </rule>
        </rule>
      </rsc_location>
    </constraints>
    <tags>
      <tag id="even">
        <obj_ref id="2"/>
      </tag>
      <tag id="apps">
        <obj_ref id="A"/>
        <obj_ref id="off"/>
        <obj_ref id="C-clone"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-0" name="pingd" value="100"/>
          <nvpair id="status-1-1" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="A_last_0" operation_key="A_start_0" operation="start" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="C" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="C_last_0" operation_key="C_start_0" operation="start" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="S" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="S_last_0" operation_key="S_promote_0" operation="promote" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;3:1:0:00000000-0000-0000-0000-000000000000" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="H1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="H1_last_0" operation_key="H1_start_0" operation="start" transition-key="4:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;4:1:0:00000000-0000-0000-0000-000000000000" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="U-ip-10.0.0.5" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="U-ip-10.0.0.5_last_0" operation_key="U-ip-10.0.0.5_start_0" operation="start" transition-key="5:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;5:1:0:00000000-0000-0000-0000-000000000000" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="U-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="U-docker-0_last_0" operation_key="U-docker-0_start_0" operation="start" transition-key="6:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;6:1:0:00000000-0000-0000-0000-000000000000" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="U-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="U-0_last_0" operation_key="U-0_start_0" operation="start" transition-key="7:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;7:1:0:00000000-0000-0000-0000-000000000000" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-0" name="pingd" value="0"/>
          <nvpair id="status-2-1" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-2" name="fail-count-F#monitor_10000" value="1"/>
          <nvpair id="status-2-3" name="last-failure-F#monitor_10000" value="1700000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="G1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="G1_last_0" operation_key="G1_start_0" operation="start" transition-key="8:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;8:1:0:00000000-0000-0000-0000-000000000000" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="G2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="G2_last_0" operation_key="G2_start_0" operation="start" transition-key="9:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;9:1:0:00000000-0000-0000-0000-000000000000" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="C" class="ocf" provider="pacemaker" type="ping">
            <lrm_rsc_op id="C_last_0" operation_key="C_start_0" operation="start" transition-key="10:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;10:1:0:00000000-0000-0000-0000-000000000000" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="S" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="S_last_0" operation_key="S_start_0" operation="start" transition-key="11:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;11:1:0:00000000-0000-0000-0000-000000000000" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="F" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="F_last_failure_0" operation_key="F_monitor_10000" operation="monitor" transition-key="12:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:7;12:1:0:00000000-0000-0000-0000-000000000000" call-id="12" rc-code="7" op-status="0" interval="10000" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="U-0" uname="U-0" remote_node="true" in_ccm="true">
      <lrm id="U-0">
        <lrm_resources>
          <lrm_resource id="U1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="U1_last_0" operation_key="U1_start_0" operation="start" transition-key="13:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;13:1:0:00000000-0000-0000-0000-000000000000" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="12" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="T" granted="true" last-granted="1700000000"/>
    </tickets>
  </status>
</cib>
