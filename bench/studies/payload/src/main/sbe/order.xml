<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.fizeau.studies.payload.sbe" id="1" version="0" semanticVersion="1.0" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>
  </types>
  <sbe:message name="Order" id="1">
    <field name="id" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="symbol" id="3" type="int64" description="eight ASCII characters, the first in the least significant byte"/>
    <field name="price" id="4" type="int64"/>
    <field name="account" id="5" type="int32"/>
    <field name="quantity" id="6" type="int32"/>
    <field name="buy" id="7" type="uint8"/>
    <group name="fills" id="8" dimensionType="groupSizeEncoding">
      <field name="id" id="9" type="int64"/>
      <field name="timeNs" id="10" type="int64"/>
      <field name="price" id="11" type="int64"/>
      <field name="quantity" id="12" type="int32"/>
    </group>
  </sbe:message>
</sbe:messageSchema>
