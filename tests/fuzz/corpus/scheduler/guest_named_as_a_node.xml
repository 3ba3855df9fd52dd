<cib crm_feature_set="3.15.0" validate-with="pacemaker-3.7" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration><crm_config><cluster_property_set id="o"><nvpair id="o-0" name="stonith-enabled" value="false"/><nvpair id="o-1" name="no-quorum-policy" value="ignore"/></cluster_property_set></crm_config><nodes>
<node id="1" uname="n1"></node>
<node id="2" uname="n2"></node>
</nodes><resources><primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"><meta_attributes id="vmm"><nvpair id="v1" name="remote-node" value="n2"/></meta_attributes></primitive>
<primitive id="A" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="A-m"></meta_attributes></primitive></resources><constraints></constraints>
</configuration><status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources>
</lrm_resources></lrm></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources>
<lrm_resource id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"><lrm_rsc_op id="vm_last_0" operation_key="vm_start_0" operation="start" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" call-id="1" rc-code="0" op-status="0" interval="0"/></lrm_resource></lrm_resources></lrm></node_state>
</status></cib>