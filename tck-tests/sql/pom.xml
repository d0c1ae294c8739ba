<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.partita</groupId>
    <artifactId>partita</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>partita-tck-sql</artifactId>
  <name>Partita: golden SQL tests</name>

  <properties>
    <module.name>io.partita.tck.sql</module.name>
    <!-- The other implementation needs Node.js: -Pdynalite. -->
    <!-- Tags of tests that a profile of the same name takes in. -->
    <excluded.dynalite>dynalite</excluded.dynalite>
    <excluded.cluster>cluster</excluded.cluster>
    <excluded.postgresql>postgresql</excluded.postgresql>
    <excluded.psql>psql</excluded.psql>
    <excluded.clients>clients</excluded.clients>
    <golden.turns>true</golden.turns>
    <!-- This module takes longest, and most of its tests use one thread. -->
    <sql.forks>2</sql.forks>
    <forkCount>${sql.forks}</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-jdbc-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-parser</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-accelerator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-shell</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-tck-cluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-remote</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.trino.tpch</groupId>
      <artifactId>tpch</artifactId>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-tck-fixtures</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludedGroups>${excluded.dynalite},${excluded.cluster},${excluded.postgresql},${excluded.psql},${excluded.clients}</excludedGroups>
          <systemPropertyVariables>
            <!-- Recorded plans must not change because a slow run learns the sizes of its tables half-way. -->
            <partita.refreshMillis>86400000</partita.refreshMillis>
            <golden.turns>${golden.turns}</golden.turns>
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
      </properties>
    </profile>
    <profile>
      <id>dynalite</id>
      <properties>
        <excluded.dynalite>none</excluded.dynalite>
      </properties>
    </profile>
    <profile>
      <id>cluster</id>
      <properties>
        <excluded.cluster>none</excluded.cluster>
        <golden.turns>false</golden.turns>
      </properties>
    </profile>
    <profile>
      <!-- Needs Debian's package postgresql. -->
      <id>postgresql</id>
      <properties>
        <excluded.postgresql>none</excluded.postgresql>
        <excluded.psql>none</excluded.psql>
      </properties>
    </profile>
    <profile>
      <id>clients</id>
      <properties>
        <excluded.psql>none</excluded.psql>
        <excluded.clients>none</excluded.clients>
      </properties>
    </profile>
  </profiles>
</project>
