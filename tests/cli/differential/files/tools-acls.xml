<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="10" num_updates="0" admin_epoch="1" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-enable-acl" name="enable-acl" value="true"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="B" description="old" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="B-meta_attributes">
          <nvpair id="B-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints/>
    <acls>
      <acl_target id="reader1">
        <role id="reader"/>
      </acl_target>
      <acl_target id="admin1">
        <role id="admin"/>
      </acl_target>
      <acl_target id="operator1">
        <role id="operator"/>
      </acl_target>
      <acl_target id="owner1">
        <role id="owner"/>
      </acl_target>
      <acl_target id="blocked1">
        <role id="blocked"/>
      </acl_target>
      <acl_target id="narrow1">
        <role id="narrow"/>
      </acl_target>
      <acl_target id="layered1">
        <role id="layered"/>
      </acl_target>
      <acl_target id="mixed1">
        <role id="reader"/>
        <role id="admin"/>
      </acl_target>
      <acl_target id="mixed2">
        <role id="admin"/>
        <role id="blocked"/>
      </acl_target>
      <acl_group id="staff" name="daemon">
        <role id="reader"/>
      </acl_group>
      <acl_role id="reader">
        <acl_permission id="reader-0" kind="read" xpath="/cib"/>
      </acl_role>
      <acl_role id="admin">
        <acl_permission id="admin-0" kind="write" xpath="/cib"/>
      </acl_role>
      <acl_role id="operator">
        <acl_permission id="operator-0" kind="read" xpath="/cib"/>
        <acl_permission id="operator-1" kind="write" xpath="//nvpair[@name='target-role']"/>
        <acl_permission id="operator-2" kind="write" xpath="//nvpair[@name='batch-limit']"/>
      </acl_role>
      <acl_role id="owner">
        <acl_permission id="owner-0" kind="read" xpath="/cib"/>
        <acl_permission id="owner-1" kind="write" object-type="resources"/>
        <acl_permission id="owner-2" kind="deny" reference="B"/>
      </acl_role>
      <acl_role id="blocked">
        <acl_permission id="blocked-0" kind="deny" xpath="/cib"/>
      </acl_role>
      <acl_role id="narrow">
        <acl_permission id="narrow-0" kind="write" reference="A"/>
        <acl_permission id="narrow-1" kind="read" object-type="primitive" attribute="description"/>
      </acl_role>
      <acl_role id="layered">
        <acl_permission id="layered-0" kind="deny" xpath="/cib"/>
        <acl_permission id="layered-1" kind="write" xpath="//resources"/>
        <acl_permission id="layered-2" kind="read" reference="B"/>
      </acl_role>
    </acls>
  </configuration>
  <status/>
</cib>
