<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.partita</groupId>
    <artifactId>partita</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>partita-tck-faults</artifactId>
  <name>Partita: faults</name>

  <properties>
    <module.name>io.partita.tck.faults</module.name>
    <!-- How many worlds the simulation goes through, and from which seed on; one alone is replayed with -Dpartita.seed=N. -->
    <simulation.seeds>10</simulation.seeds>
    <simulation.first>1</simulation.first>
    <!-- Real processes take a profile: cluster for a minute of them, faults for ten. -->
    <excluded.cluster>cluster</excluded.cluster>
    <processes.seconds>60</processes.seconds>
    <processes.kills>3</processes.kills>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-cluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-messaging</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-shell</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-tck-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludedGroups>${excluded.cluster}</excludedGroups>
          <systemPropertyVariables>
            <simulation.seeds>${simulation.seeds}</simulation.seeds>
            <simulation.first>${simulation.first}</simulation.first>
            <processes.seconds>${processes.seconds}</processes.seconds>
            <processes.kills>${processes.kills}</processes.kills>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>short-cluster</id>
      <properties>
        <excluded.cluster>extended</excluded.cluster>
        <processes.seconds>30</processes.seconds>
      </properties>
    </profile>
    <profile>
      <id>cluster</id>
      <properties>
        <excluded.cluster>none</excluded.cluster>
      </properties>
    </profile>
    <profile>
      <id>faults</id>
      <properties>
        <excluded.cluster>none</excluded.cluster>
        <processes.seconds>600</processes.seconds>
        <processes.kills>20</processes.kills>
      </properties>
    </profile>
    <profile>
      <id>simulation</id>
      <properties>
        <simulation.seeds>500</simulation.seeds>
      </properties>
    </profile>
    <profile>
      <!-- The dependency only orders the build. Nodes that share their cores with the SQL tests start slowly and miss heartbeats. -->
      <id>faults-last</id>
      <dependencies>
        <dependency>
          <groupId>io.partita</groupId>
          <artifactId>partita-tck-sql</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
