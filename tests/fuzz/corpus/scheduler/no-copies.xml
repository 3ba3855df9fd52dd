<cib have-quorum="1" dc-uuid="1" validate-with="pacemaker-3.8" crm_feature_set="3.16.1"><configuration><crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/></nodes>
<resources><clone id="C"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/><nvpair id="m2" name="clone-max" value="0"/></meta_attributes>
<primitive id="c" class="ocf" provider="pacemaker" type="Stateful"/></clone>
<primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/></resources>
<constraints/></configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources><lrm_resource id="c" class="ocf" provider="pacemaker" type="Stateful">
<lrm_rsc_op id="c_monitor_0" operation="monitor" call-id="1" rc-code="5" op-status="0" interval="0" transition-key="1:1:7:x" last-rc-change="1000000"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>
