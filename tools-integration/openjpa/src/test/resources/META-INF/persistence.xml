<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="staff">
    <class>io.partita.tools.openjpa.OpenJpaTest$Dept</class>
    <class>io.partita.tools.openjpa.OpenJpaTest$Clerk</class>
    <properties>
      <property name="jakarta.persistence.jdbc.driver" value="io.partita.jdbc.PartitaDriver"/>
      <property name="openjpa.RuntimeUnenhancedClasses" value="supported"/>
      <property name="openjpa.DynamicEnhancementAgent" value="false"/>
      <property name="openjpa.Log" value="DefaultLevel=WARN"/>
      <property name="openjpa.jdbc.SynchronizeMappings" value="buildSchema(ForeignKeys=true)"/>
    </properties>
  </persistence-unit>
</persistence>
