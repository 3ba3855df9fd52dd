<cib admin_epoch="0" epoch="1" num_updates="1" dc-uuid="1" have-quorum="1" validate-with="pacemaker-3.8" crm_feature_set="3.16.1" execution-date="1700000000"><configuration><crm_config><cluster_property_set id="options-cluster_property_set"><nvpair id="options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="options-cluster_property_set-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
</cluster_property_set>
</crm_config>
<nodes><node id="1" uname="n1"/>
<node id="2" uname="n2"/>
<node id="3" uname="n3"/>
</nodes>
<resources><primitive id="A" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="A-meta_attributes"><nvpair id="A-meta_attributes-migration-threshold" name="migration-threshold" value="3"/>
</meta_attributes>
</primitive>
<clone id="C2"><meta_attributes id="C2-meta_attributes"><nvpair id="C2-meta_attributes-clone-max" name="clone-max" value="1"/>
</meta_attributes>
<primitive id="B" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="B-meta_attributes"><nvpair id="B-meta_attributes-migration-threshold" name="migration-threshold" value="1"/>
</meta_attributes>
</primitive>
</clone>
</resources>
<constraints><rsc_order id="order-1" first="C2" then="A" symmetrical="false"/>
<rsc_order id="order-2" first="A" then="C2"/>
</constraints>
</configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
</status>
</cib>

