<cib admin_epoch="0" epoch="1" num_updates="1" dc-uuid="1" have-quorum="1" validate-with="pacemaker-3.8" crm_feature_set="3.16.1" execution-date="1700000000"><configuration><crm_config><cluster_property_set id="options-cluster_property_set"><nvpair id="options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="options-cluster_property_set-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
</cluster_property_set>
</crm_config>
<nodes><node id="1" uname="n1"/>
<node id="2" uname="n2"/>
<node id="3" uname="n3"/>
</nodes>
<resources><primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
<clone id="C2"><meta_attributes id="C2-meta_attributes"><nvpair id="C2-meta_attributes-promotable" name="promotable" value="true"/>
<nvpair id="C2-meta_attributes-clone-max" name="clone-max" value="3"/>
</meta_attributes>
<primitive id="B" class="ocf" provider="pacemaker" type="Dummy"/>
</clone>
</resources>
<constraints><rsc_ticket id="ticket-1" rsc="A" ticket="T"/>
</constraints>
</configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><transient_attributes id="1"><instance_attributes id="status-n1-instance_attributes"><nvpair id="status-n1-instance_attributes-master-B" name="master-B" value="5"/>
</instance_attributes>
</transient_attributes>
<lrm id="1"><lrm_resources><lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="A_last_0" operation_key="A_start_0" operation="start" transition-key="1:1:0:relevo" transition-magic="0:0;1:1:0:relevo" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="B" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="B_last_0" operation_key="B_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"><transient_attributes id="2"><instance_attributes id="status-n2-instance_attributes"><nvpair id="status-n2-instance_attributes-master-B" name="master-B" value="10"/>
</instance_attributes>
</transient_attributes>
<lrm id="2"><lrm_resources><lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="A_last_0" operation_key="A_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="B" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="B_last_0" operation_key="B_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"><transient_attributes id="3"><instance_attributes id="status-n3-instance_attributes"><nvpair id="status-n3-instance_attributes-master-B" name="master-B" value="10"/>
</instance_attributes>
</transient_attributes>
<lrm id="3"><lrm_resources><lrm_resource id="A" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="A_last_0" operation_key="A_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
<lrm_resource id="B" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="B_last_0" operation_key="B_monitor_0" operation="monitor" transition-key="1:1:7:relevo" transition-magic="0:7;1:1:7:relevo" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699999940" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
<tickets><ticket_state id="T" granted="false"/>
</tickets>
</status>
</cib>

