<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Relevo arbiter</short>
  <description>The quorum device of Relevo clusters.</description>
  <port protocol="tcp" port="5403"/>
</service>
