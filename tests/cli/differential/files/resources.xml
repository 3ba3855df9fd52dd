<cib validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config/>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources>
<primitive id="A" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="A-instance_attributes"><nvpair id="A-instance_attributes-unknown" name="unknown" value="1"/><nvpair id="A-instance_attributes-state" name="state" value="/run/a"/></instance_attributes><operations><op id="A-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/><op id="deep" name="monitor" interval="30s"><instance_attributes id="deep-instance_attributes"><nvpair id="deep-instance_attributes-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes></op></operations></primitive>
<primitive id="B" class="ocf" provider="heartbeat" type="Dummy" description="Second resource"/>
<primitive id="unit" class="systemd" type="nosuch"/>
<primitive id="remote1" class="ocf" provider="pacemaker" type="remote"><instance_attributes id="remote1-instance_attributes"><nvpair id="remote1-instance_attributes-server" name="server" value="192.0.2.7"/></instance_attributes></primitive>
<primitive id="vm" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="vm-meta_attributes"><nvpair id="vm-meta_attributes-remote-node" name="remote-node" value="guest1"/></meta_attributes></primitive>
<group id="G"><primitive id="G1" class="ocf" provider="heartbeat" type="Dummy"/><primitive id="G2" class="ocf" provider="heartbeat" type="Dummy"/></group>
<group id="H"><primitive id="H1" class="ocf" provider="heartbeat" type="Dummy"/></group>
<clone id="K-clone"><group id="K"><primitive id="K1" class="ocf" provider="heartbeat" type="Dummy"/><primitive id="K2" class="ocf" provider="heartbeat" type="Dummy"/></group></clone>
<clone id="L-clone"><group id="L"><primitive id="L1" class="ocf" provider="heartbeat" type="Dummy"/></group></clone>
<master id="M-master"><primitive id="M" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="M-promoted" name="monitor" interval="10s" role="Master"/><op id="M-unpromoted" name="monitor" interval="11s" role="Unpromoted"/></operations></primitive><meta_attributes id="M-master-meta_attributes"><nvpair id="M-master-meta_attributes-target-role" name="target-role" value="Stopped"/></meta_attributes></master>
<bundle id="empty"><docker image="web" masters="1"/></bundle>
<bundle id="full"><podman image="web" replicas="2"/><network control-port="3121"><port-mapping id="http" port="80"/></network><storage><storage-mapping id="data" source-dir="/a" target-dir="/b"/></storage><meta_attributes id="full-meta_attributes"><nvpair id="full-meta_attributes-priority" name="priority" value="1"/></meta_attributes><primitive id="inner" class="ocf" provider="heartbeat" type="Dummy"/></bundle>
<primitive id="f1" class="stonith" type="fence_watchdog"/>
<primitive id="f2" class="stonith" type="fence_sbd"><instance_attributes id="f2-instance_attributes"><nvpair id="f2-instance_attributes-devices" name="devices" value="/dev/nosuch"/></instance_attributes></primitive>
</resources>
<constraints>
<rsc_location id="on-guest" rsc="A" node="guest1" score="5"/>
<rsc_location id="on-remote" rsc="A" node="remote1" score="5"/>
<rsc_location id="of-tag" rsc="single" node="n1" score="5"/>
<rsc_location id="of-L" rsc="L-clone" node="n1" score="5"/>
<rsc_location id="of-G1" rsc="G1" node="n1" score="5"/>
<rsc_location id="cli-ban-B-on-n2" rsc="B" role="Started" node="n2" score="-INFINITY"/>
<rsc_order id="sets"><resource_set id="sets-0"><resource_ref id="A"/><resource_ref id="G"/></resource_set></rsc_order>
</constraints>
<fencing-topology><fencing-level id="fl-n1-1" target="n1" index="1" devices="f1"/><fencing-level id="fl-n1-2" target="n1" index="2" devices="f1,f2"/><fencing-level id="fl-rack-1" target-attribute="rack" target-value="1" index="1" devices="f2"/></fencing-topology>
<acls><acl_role id="reader"><acl_permission id="read-A" kind="read" reference="A"/><acl_permission id="read-G" kind="read" reference="G"/></acl_role></acls>
<tags><tag id="single"><obj_ref id="H"/></tag><tag id="pair"><obj_ref id="B"/><obj_ref id="K-clone"/></tag></tags>
</configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources><lrm_resource id="B" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="B_last_0" operation_key="B_start_0" operation="start" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" call-id="1" rc-code="0" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource></lrm_resources></lrm></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
</status>
</cib>
