<application>
  <component name="LocalDatabaseDriverManager" version="201">
    <driver id="partita" name="Partita" dialect="GenericSQL" driver-class="io.partita.jdbc.PartitaDriver">
      <url-template name="Server" template="jdbc:partita://{host::localhost}:{port::8000}?numberType=numeric"/>
      <url-template name="Embedded" template="jdbc:partita:file:{file}?numberType=numeric"/>
      <url-template name="Amazon DynamoDB" template="jdbc:partita:dynamodb://{host::us-east-1}?numberType=numeric"/>
      <option name="auto-sync" value="true"/>
      <library>
        <url>file://$USER_HOME$/partita/partita-jdbc.jar</url>
      </library>
    </driver>
  </component>
</application>
