<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="p-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="p-batch-limit" name="batch-limit" value="5"/>
        <nvpair id="p-cluster-name" name="cluster-name" value="shop"/>
        <nvpair id="p-site" name="site" value="a b"/>
      </cluster_property_set>
      <cluster_property_set id="more" score="5">
        <nvpair id="q-migration-limit" name="migration-limit" value="2"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="n-site" name="site" value="east"/>
          <nvpair id="n-rack" name="rack" value="a 1"/>
        </instance_attributes>
        <utilization id="u">
          <nvpair id="u-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="n2"/>
    </nodes>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="B" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="D" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="E" class="ocf" provider="pacemaker" type="Dummy"/>
      <group id="G">
        <primitive id="G1" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="G2" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="C-clone">
        <primitive id="C" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <master id="M">
        <primitive id="S" class="ocf" provider="pacemaker" type="Stateful"/>
      </master>
      <bundle id="U">
        <docker image="i"/>
        <primitive id="U1" class="ocf" provider="pacemaker" type="Dummy"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="D" node="n1" score="10"/>
      <rsc_location id="l2" rsc-pattern="^G.*" node="n2" score="-INFINITY" resource-discovery="never"/>
      <rsc_location id="l3" rsc="D">
        <rule id="r3" score="5" boolean-op="or">
          <expression id="e1" attribute="x" operation="defined"/>
          <expression id="e2" attribute="y" operation="eq" value="1"/>
        </rule>
      </rsc_location>
      <rsc_location id="l4" rsc="M" resource-discovery="exclusive">
        <rule id="r4" role="Promoted" score-attribute="ping" boolean-op="and">
          <expression id="e3" attribute="#uname" operation="ne" type="string" value="a b"/>
          <rule id="r5" boolean-op="or" score="0">
            <date_expression id="e4" operation="date_spec">
              <date_spec id="s1" weekdays="1-5" hours="9-16"/>
            </date_expression>
            <date_expression id="e5" operation="in_range" start="2020-01-01">
              <duration id="s2" years="200"/>
            </date_expression>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="l5" rsc="E">
        <rule id="r6" score="INFINITY">
          <date_expression id="e6" operation="lt" end="2001-01-01 12:00:00"/>
        </rule>
      </rsc_location>
      <rsc_location id="l6" rsc="E">
        <rule id="r7" score="1">
          <date_expression id="e7" operation="gt" start="2200-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="l7" rsc="E" role="Started" node="n1" score="-5"/>
      <rsc_location id="l8" node="n1" score="0">
        <resource_set id="l8s">
          <resource_ref id="E"/>
          <resource_ref id="D"/>
        </resource_set>
      </rsc_location>
      <rsc_colocation id="c1" rsc="D" with-rsc="E" score="INFINITY"/>
      <rsc_colocation id="c2" rsc="D" with-rsc="M" rsc-role="Started" with-rsc-role="Promoted" score="-5" node-attribute="site" influence="false"/>
      <rsc_colocation id="c3" score="7">
        <resource_set id="c3s" sequential="false" role="Started">
          <resource_ref id="E"/>
          <resource_ref id="D"/>
        </resource_set>
        <resource_set id="c3t">
          <resource_ref id="G"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="o1" first="D" then="E"/>
      <rsc_order id="o2" first="M" then="D" first-action="promote" then-action="start" kind="Optional" symmetrical="false" require-all="true"/>
      <rsc_order id="o3" kind="Serialize" symmetrical="false">
        <resource_set id="o3s" action="stop" require-all="false" sequential="false">
          <resource_ref id="D"/>
          <resource_ref id="E"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="t1" ticket="T" rsc="M" rsc-role="Promoted" loss-policy="demote"/>
      <rsc_ticket id="t2" ticket="T" loss-policy="stop">
        <resource_set id="t2s">
          <resource_ref id="D"/>
          <resource_ref id="E"/>
        </resource_set>
      </rsc_ticket>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="d1">
        <nvpair id="d1-priority" name="priority" value="1"/>
        <nvpair id="d1-note" name="note" value="a b"/>
      </meta_attributes>
      <meta_attributes id="d2" score="5">
        <rule id="dr" boolean-op="and" score="INFINITY">
          <rsc_expression id="de" class="ocf" type="Dummy"/>
          <date_expression id="df" operation="in_range" end="2001-01-01"/>
        </rule>
        <nvpair id="d2-priority" name="priority" value="2"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="d3">
        <rule id="ds" boolean-op="and" score="INFINITY">
          <op_expression id="dg" name="monitor" interval="10s"/>
        </rule>
        <nvpair id="d3-timeout" name="timeout" value="5s"/>
      </meta_attributes>
    </op_defaults>
    <tags>
      <tag id="tag1">
        <obj_ref id="D"/>
        <obj_ref id="A"/>
        <obj_ref id="B"/>
      </tag>
      <tag id="tag2">
        <obj_ref id="G"/>
      </tag>
    </tags>
    <acls>
      <acl_role id="ro" description="read only">
        <acl_permission id="ro-read" kind="read" xpath="/cib"/>
        <acl_permission id="ro-tag" kind="deny" reference="tag2"/>
        <acl_permission id="ro-c" kind="deny" reference="c2"/>
      </acl_role>
      <acl_role id="rw"/>
      <acl_target id="joe">
        <role id="ro"/>
      </acl_target>
      <acl_group id="ops">
        <role id="ro"/>
        <role id="rw"/>
      </acl_group>
    </acls>
    <alerts>
      <alert id="a1" path="/bin/true" description="an alert">
        <instance_attributes id="ai">
          <nvpair id="ai-k" name="k" value="v w"/>
        </instance_attributes>
        <meta_attributes id="am">
          <nvpair id="am-timeout" name="timeout" value="5s"/>
        </meta_attributes>
        <recipient id="to1" value="x" description="first">
          <instance_attributes id="ti">
            <nvpair id="ti-k" name="k" value="v"/>
          </instance_attributes>
        </recipient>
        <recipient id="to2" value="y"/>
      </alert>
    </alerts>
  </configuration>
  <status/>
</cib>
