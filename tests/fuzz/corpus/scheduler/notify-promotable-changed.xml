<cib admin_epoch="0" epoch="1" num_updates="1" dc-uuid="1" have-quorum="1" validate-with="pacemaker-3.8" crm_feature_set="3.16.1" execution-date="1700000000"><configuration><crm_config><cluster_property_set id="options-cluster_property_set"><nvpair id="options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="options-cluster_property_set-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
</cluster_property_set>
</crm_config>
<nodes><node id="1" uname="n1"/>
<node id="2" uname="n2"/>
<node id="3" uname="n3"/>
</nodes>
<resources><clone id="C1"><meta_attributes id="C1-meta_attributes"><nvpair id="C1-meta_attributes-notify" name="notify" value="true"/>
<nvpair id="C1-meta_attributes-clone-max" name="clone-max" value="3"/>
</meta_attributes>
<primitive id="A" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="A-instance_attributes"><nvpair id="A-instance_attributes-p" name="p" value="1"/>
</instance_attributes>
</primitive>
</clone>
<clone id="C2"><meta_attributes id="C2-meta_attributes"><nvpair id="C2-meta_attributes-promotable" name="promotable" value="true"/>
<nvpair id="C2-meta_attributes-notify" name="notify" value="true"/>
<nvpair id="C2-meta_attributes-clone-max" name="clone-max" value="2"/>
</meta_attributes>
<primitive id="B" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="B-instance_attributes"><nvpair id="B-instance_attributes-p" name="p" value="1"/>
</instance_attributes>
<operations><op id="B-m" name="monitor" interval="10s" role="Unpromoted"/>
<op id="B-mp" name="monitor" interval="11s" role="Promoted"/>
</operations>
</primitive>
</clone>
</resources>
<constraints/>
</configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
</status>
</cib>

