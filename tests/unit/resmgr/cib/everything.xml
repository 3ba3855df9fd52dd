<?xml version="1.0"?>
<!-- Every element and most attributes of a configuration, once. -->
<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="5" num_updates="2" admin_epoch="1" cib-last-written="Sat Nov 21 12:15:30 2026" update-origin="n1" update-client="cibadmin" update-user="root" have-quorum="1" dc-uuid="1" no-quorum-panic="0" execution-date="1795264215" remote-tls-port="0" remote-clear-port="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options" score="10">
        <nvpair id="o1" name="stonith-enabled" value="false"/>
        <nvpair id="o2" name="empty"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1" type="member" description="first" score="5">
        <instance_attributes id="nodes-1"><nvpair id="nodes-1-site" name="site" value="a"/></instance_attributes>
        <utilization id="u1"><nvpair id="u1-cpu" name="cpu" value="4"/></utilization>
      </node>
      <node id="n2-remote" uname="n2" type="remote"/>
    </nodes>
    <resources>
      <template id="T" class="ocf" provider="pacemaker" type="Dummy">
        <operations><op id="T-m" name="monitor" interval="10s"/></operations>
      </template>
      <primitive id="P" template="T" description="one">
        <instance_attributes id="P-i">
          <rule id="P-r" score="5" boolean-op="or">
            <expression id="P-e" attribute="#uname" operation="eq" value="n1" type="string" value-source="literal"/>
            <date_expression id="P-d1" operation="in_range" start="2026-01-01"><duration id="P-du" months="1"/></date_expression>
            <date_expression id="P-d2" operation="date_spec"><date_spec id="P-ds" hours="9-16" weekdays="1-5"/></date_expression>
            <rsc_expression id="P-re" class="ocf" provider="pacemaker" type="Dummy"/>
            <op_expression id="P-oe" name="monitor" interval="10s"/>
            <rule id="P-rr"><expression id="P-ee" attribute="x" operation="not_defined"/></rule>
          </rule>
          <nvpair id="P-i-a" name="a" value="1"/>
        </instance_attributes>
        <instance_attributes id-ref="P-i"/>
        <meta_attributes id="P-m"><nvpair id="P-m-p" name="priority" value="1"/><nvpair id-ref="P-i-a" name="b"/></meta_attributes>
        <utilization id="P-u"><nvpair id="P-u-cpu" name="cpu" value="1"/></utilization>
        <operations>
          <op id="P-s" name="start" interval="0s" timeout="20s" on-fail="restart" enabled="true" record-pending="true" start-delay="1s" role="Started">
            <instance_attributes id="P-s-i"><nvpair id="P-s-i-d" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes>
            <meta_attributes id="P-s-m"/>
          </op>
        </operations>
      </primitive>
      <group id="G"><meta_attributes id="G-m"/><primitive id="G1" class="systemd" type="nginx"/><primitive id="G2" class="lsb" type="x"/></group>
      <clone id="C"><meta_attributes id="C-m"/><group id="CG"><primitive id="CG1" class="ocf" provider="heartbeat" type="Dummy"/></group></clone>
      <master id="M"><primitive id="M1" class="ocf" provider="pacemaker" type="Stateful"/></master>
      <primitive id="F" class="stonith" type="fence_xvm"/>
      <bundle id="B">
        <podman image="i" replicas="2" replicas-per-host="1" promoted-max="1" run-command="/bin/x" network="host" options="-v"/>
        <network ip-range-start="10.0.0.1" control-port="3121" host-interface="eth0" host-netmask="24" add-host="true">
          <port-mapping id="B-p1" port="80" internal-port="8080"/><port-mapping id="B-p2" range="90-95"/>
        </network>
        <storage><storage-mapping id="B-s1" source-dir="/a" target-dir="/b" options="rw"/><storage-mapping id="B-s2" source-dir-root="/a" target-dir="/c"/></storage>
        <primitive id="B1" class="ocf" provider="heartbeat" type="Dummy"/>
        <meta_attributes id="B-m"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="P" node="n1" score="INFINITY" role="Started" resource-discovery="exclusive"/>
      <rsc_location id="l2" rsc-pattern="G.*" node="n1" score="-INFINITY"/>
      <rsc_location id="l3" rsc="tagged"><rule id="l3-r" score="-INFINITY" role="Promoted"><date_expression id="l3-d" operation="lt" end="2026-11-21"/></rule></rsc_location>
      <rsc_location id="l4" node="n1" score="5"><resource_set id="l4-s"><resource_ref id="P"/><resource_ref id="G"/></resource_set></rsc_location>
      <rsc_colocation id="c1" rsc="P" with-rsc="G" score="INFINITY" rsc-role="Started" with-rsc-role="Started" node-attribute="site" influence="false"/>
      <rsc_colocation id="c2" score="5"><resource_set id="c2-s" sequential="false" role="Started"><resource_ref id="P"/></resource_set></rsc_colocation>
      <rsc_order id="o-1" first="P" then="G" first-action="start" then-action="promote" kind="Mandatory" symmetrical="true" require-all="false"/>
      <rsc_order id="o-2" score="5"><resource_set id="o-2-s" action="start" require-all="false"><resource_ref id="P"/></resource_set></rsc_order>
      <rsc_ticket id="t1" rsc="P" rsc-role="Promoted" ticket="T1" loss-policy="demote"/>
    </constraints>
    <op_defaults><meta_attributes id="od"><nvpair id="od-t" name="timeout" value="20s"/></meta_attributes></op_defaults>
    <rsc_defaults><meta_attributes id="rd"><nvpair id="rd-s" name="resource-stickiness" value="1"/></meta_attributes></rsc_defaults>
    <fencing-topology>
      <fencing-level id="f1" target="n1" index="1" devices="F"/>
      <fencing-level id="f2" target-pattern="n.*" index="2" devices="F,F"/>
      <fencing-level id="f3" target-attribute="site" target-value="a" index="10" devices="F"/>
    </fencing-topology>
    <tags><tag id="tagged"><obj_ref id="P"/><obj_ref id="G"/></tag></tags>
    <acls>
      <acl_target id="alice"><role id="reader"/></acl_target>
      <acl_group id="staff" name="staff"><role id="reader"/></acl_group>
      <acl_role id="reader" description="r">
        <acl_permission id="p1" kind="read" xpath="/cib"/><acl_permission id="p2" kind="deny" reference="P"/>
        <acl_permission id="p3" kind="write" object-type="nvpair" attribute="value"/>
      </acl_role>
    </acls>
    <alerts>
      <alert id="A" path="/bin/true" description="d">
        <instance_attributes id="A-i"/><meta_attributes id="A-m"/>
        <select><select_nodes/><select_fencing/><select_resources/><select_attributes><attribute id="A-a" name="standby"/></select_attributes></select>
        <recipient id="A-r" value="root" description="d"><meta_attributes id="A-r-m"/></recipient>
      </alert>
    </alerts>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="x">
      <transient_attributes id="1"><instance_attributes id="status-1"><nvpair id="status-1-a" name="a" value="1"/></instance_attributes></transient_attributes>
      <lrm id="1"><lrm_resources><lrm_resource id="P" type="Dummy" class="ocf" provider="pacemaker"><lrm_rsc_op id="P_last_0" operation="start" rc-code="0" anything="else"/></lrm_resource></lrm_resources></lrm>
    </node_state>
    <tickets><ticket_state id="T1" granted="true"/></tickets>
  </status>
</cib>
