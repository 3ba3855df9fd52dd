<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" crm_feature_set="3.16.1">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources>
      <clone id="C">
        <meta_attributes id="C-meta"><nvpair id="C-unique" name="globally-unique" value="true"/></meta_attributes>
        <group id="G">
          <meta_attributes id="G-meta"><nvpair id="G-role" name="target-role" value="Stopped"/></meta_attributes>
          <primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
