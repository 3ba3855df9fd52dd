<cib crm_feature_set="3.16.1" validate-with="pacemaker-1.2" epoch="10" num_updates="0" admin_epoch="1" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-enable-acl" name="enable-acl" value="true"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
      <cluster_property_set id="x">
        <nvpair id="x-default-resource-stickiness" name="default-resource-stickiness" value="5"/>
        <nvpair id="x-default-action-timeout" name="default-action-timeout" value="9s"/>
        <nvpair id="x-is-managed-default" name="is-managed-default" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="A-start" name="start" interval="0" requires="nothing"/>
          <op id="A-mon" name="monitor" interval="5">
            <instance_attributes id="A-mon-p">
              <nvpair id="A-mon-p-timeout" name="timeout" value="9s"/>
              <nvpair id="A-mon-p-requires" name="requires" value="quorum"/>
              <nvpair id="A-mon-p-x" name="x" value="1"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="B" class="ocf" provider="pacemaker" type="Dummy"/>
    </resources>
    <constraints>
      <rsc_order id="o" first="A" first-action="start" then="B"/>
    </constraints>
    <acls>
      <acl_user id="u1">
        <deny id="d1" xpath="/cib"/>
      </acl_user>
      <acl_user id="u2">
        <role_ref id="r"/>
      </acl_user>
      <acl_role id="r">
        <read id="r1" xpath="/cib"/>
        <write id="r2" ref="A"/>
        <write id="r3" tag="primitive" attribute="description"/>
        <write id="r4" tag="primitive" ref="B"/>
      </acl_role>
    </acls>
  </configuration>
  <status/>
</cib>
