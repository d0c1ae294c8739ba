<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.partita</groupId>
    <artifactId>partita</artifactId>
    <version>0.7.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>partita-jdbc-core</artifactId>
  <name>Partita: JDBC driver</name>

  <properties>
    <module.name>io.partita.jdbc.core</module.name>
    <!-- Many other modules wait for the tests of this one. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-cache</artifactId>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-sessions</artifactId>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-planner</artifactId>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-partitions</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-remote</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-engine-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.partita</groupId>
      <artifactId>partita-tck-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>for-other-tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
