<?xml version="1.0" encoding="UTF-8"?>
<drivers>
  <!-- The generic provider never sends BEGIN, and draws no plans. This one asks every driver for a host, a port and a database. -->
  <provider id="postgresql">
    <driver id="partita-server" name="Partita server" custom="true" class="io.partita.jdbc.PartitaDriver"
            url="jdbc:partita://{host}:{port}?dialect=postgresql&amp;database={database}"
            port="8000" defaultDatabase="partita" allowsEmptyPassword="true"
            description="A Partita server, or a node of a cluster">
      <library type="jar" path="${home}/partita/partita-jdbc.jar" custom="true"/>
    </driver>
    <driver id="partita-embedded" name="Partita embedded" custom="true" class="io.partita.jdbc.PartitaDriver"
            url="jdbc:partita:file:{host}?dialect=postgresql&amp;database={database}"
            port="0" defaultDatabase="partita" embedded="true" anonymous="true"
            description="Enter the data directory as the host">
      <library type="jar" path="${home}/partita/partita-jdbc.jar" custom="true"/>
    </driver>
    <driver id="partita-dynamodb" name="Partita for Amazon DynamoDB" custom="true" class="io.partita.jdbc.PartitaDriver"
            url="jdbc:partita:dynamodb://{host}?dialect=postgresql&amp;database={database}"
            port="443" defaultDatabase="partita" allowsEmptyPassword="true"
            description="Enter the region as the host">
      <library type="jar" path="${home}/partita/partita-jdbc.jar" custom="true"/>
    </driver>
  </provider>
</drivers>
