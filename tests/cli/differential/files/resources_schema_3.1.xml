<cib validate-with="pacemaker-3.1" epoch="5" num_updates="0" admin_epoch="0" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config/>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources>
<primitive id="A" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="A-instance_attributes"><nvpair id="A-instance_attributes-unknown" name="unknown" value="1"/><nvpair id="A-instance_attributes-state" name="state" value="/run/a"/></instance_attributes><operations><op id="A-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/><op id="deep" name="monitor" interval="30s"><instance_attributes id="deep-instance_attributes"><nvpair id="deep-instance_attributes-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes></op></operations></primitive>
<primitive id="B" class="ocf" provider="heartbeat" type="Dummy" description="Second resource"/>
<primitive id="unit" class="systemd" type="nosuch"/>
<master id="M-master"><primitive id="M" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="M-promoted" name="monitor" interval="10s" role="Master"/><op id="M-unpromoted" name="monitor" interval="11s" role="Slave"/></operations></primitive><meta_attributes id="M-master-meta_attributes"><nvpair id="M-master-meta_attributes-target-role" name="target-role" value="Stopped"/></meta_attributes></master>
</resources>
<constraints>
</constraints>
</configuration>
<status>
</status>
</cib>
