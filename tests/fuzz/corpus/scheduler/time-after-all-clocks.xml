<cib admin_epoch="0" epoch="1" num_updates="1" dc-uuid="1" have-quorum="1" validate-with="pacemaker-3.8" crm_feature_set="3.16.1" execution-date="1700000000"><configuration><crm_config><cluster_property_set id="options-cluster_property_set"><nvpair id="options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="options-cluster_property_set-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
</cluster_property_set>
</crm_config>
<nodes><node id="1" uname="n1"/>
<node id="2" uname="n2"><instance_attributes id="node-n2-instance_attributes"><nvpair id="node-n2-instance_attributes-standby" name="standby" value="on"/>
</instance_attributes>
</node>
<node id="3" uname="n3"/>
</nodes>
<resources><primitive id="r1" class="ocf" provider="pacemaker" type="remote"><operations><op id="r1-m" name="monitor" interval="10s"/>
</operations>
</primitive>
<primitive id="A" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="A-m" name="monitor" interval="10s"/>
</operations>
</primitive>
<primitive id="B" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="B-m" name="monitor" interval="10s"/>
</operations>
</primitive>
</resources>
<constraints/>
</configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources><lrm_resource id="r1" class="ocf" provider="pacemaker" type="remote"><lrm_rsc_op id="r1_last_0" operation_key="r1_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="A_last_0" operation_key="A_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource ad="B" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="B_last_0" operat1ion_key="B_start_0" operation="start" transition-key="1:1:0:relevo" transition-magic="0:0;1:1:0:relevo" call-id="14" rc-code="0" op-status="0" interatus="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="3"><lrm_resources><lrm_resource id="r1" class="ocf" provider="pacemaker" type="remote"><lrm_rsc_op id="r1_last_0" operation_key="r1_start_0" operation="start" transition-key="1:1:0:relevo" transition-magic="0:0;1:1:0:relevo" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="169999944444444444444444444444444444444444444444444444444444444444444444444940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000" operation="monitor" transition-key="1:1:0:relevo" transition-magic="0:0;1:1:0:relevo" call-id="5" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999940" op-digest="4811cef7f7f94e3735a70be7916cb2fd"/>
</lrm_resource>
<lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="A_last_0" operation_key="A_start_0" operation="start" transition-key="1:1:0:relevo" transition-magic="0:0;1:1:0:relevo" call-id="0" rc-code="0" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
<lrm_rsc_op id=" class=or_10000" operation_key="A_monitor_10000" operation="monitor" transition-key="1:1:0:relevo" transition-magic="0:0;1:1:0:relevo" call-id="10" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999940" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
</lrm_resource>
<lrm_resource id="B" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="B_last_0" operation_key="B_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="13" rc-code="7" op-0tatus="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
</status>
</cib>

