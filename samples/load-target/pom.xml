<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent, as any project that adds a load target. -->
  <groupId>io.quorate.samples</groupId>
  <artifactId>load-target</artifactId>
  <version>1</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>17</maven.compiler.release>
    <quorate.version>0.11.0</quorate.version>
  </properties>

  <dependencies>
    <!-- The load generator has it, and shares it with the plugin. -->
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-load-target-api</artifactId>
      <version>${quorate.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- The suite that every load target has to pass. -->
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-testkit</artifactId>
      <version>${quorate.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>5.14.4</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- A target that needs libraries puts them into its jar, for example by the maven-shade-plugin. -->
    <finalName>quorate-target-http</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.3.1</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.5.4</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.4.2</version>
      </plugin>
    </plugins>
  </build>

  <!-- These let the sample build after a plain "mvn install" of Quorate. Leave them out of your own project. -->
  <profiles>
    <profile>
      <id>plain-install</id>
      <activation>
        <file>
          <missing>${user.home}/.m2/repository/io/quorate/quorate-client-core/0.11.0/quorate-client-core-0.11.0.jar</missing>
        </file>
      </activation>
      <properties>
        <quorate.version>0.1.0-SNAPSHOT</quorate.version>
      </properties>
    </profile>
    <profile>
      <id>other-repository</id>
      <activation>
        <property>
          <name>maven.repo.local</name>
        </property>
      </activation>
      <properties>
        <quorate.version>0.1.0-SNAPSHOT</quorate.version>
      </properties>
    </profile>
  </profiles>
</project>
