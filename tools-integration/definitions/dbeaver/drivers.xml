<?xml version="1.0" encoding="UTF-8"?>
<drivers>
  <provider id="generic">
    <driver id="partita-server" name="Partita server" custom="true" class="io.partita.jdbc.PartitaDriver"
            url="jdbc:partita://{host}:{port}?numberType=numeric" port="8000" allowsEmptyPassword="true"
            description="A Partita server, or a node of a cluster">
      <library type="jar" path="${home}/partita/partita-jdbc.jar" custom="true"/>
      <parameter name="supports-references" value="true"/>
      <parameter name="supports-stored-code" value="false"/>
      <parameter name="supports-scroll" value="true"/>
      <parameter name="omit-catalog" value="true"/>
    </driver>
    <driver id="partita-embedded" name="Partita embedded" custom="true" class="io.partita.jdbc.PartitaDriver"
            url="jdbc:partita:file:{folder}?numberType=numeric" embedded="true" anonymous="true"
            description="A Partita data directory">
      <library type="jar" path="${home}/partita/partita-jdbc.jar" custom="true"/>
      <parameter name="supports-references" value="true"/>
      <parameter name="supports-stored-code" value="false"/>
      <parameter name="supports-scroll" value="true"/>
      <parameter name="omit-catalog" value="true"/>
    </driver>
    <driver id="partita-dynamodb" name="Partita for Amazon DynamoDB" custom="true" class="io.partita.jdbc.PartitaDriver"
            url="jdbc:partita:dynamodb://{server}?numberType=numeric" allowsEmptyPassword="true"
            description="Enter the region as the server">
      <library type="jar" path="${home}/partita/partita-jdbc.jar" custom="true"/>
      <parameter name="supports-references" value="true"/>
      <parameter name="supports-stored-code" value="false"/>
      <parameter name="supports-scroll" value="true"/>
      <parameter name="omit-catalog" value="true"/>
    </driver>
  </provider>
</drivers>
