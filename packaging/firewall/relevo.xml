<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Relevo cluster node</short>
  <description>The cluster links, and the administration daemon with its web UI.</description>
  <port protocol="tcp" port="2224"/>
  <port protocol="udp" port="5405-5412"/>
</service>
