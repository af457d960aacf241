<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- As the quickstart, but in a module of its own. -->
  <groupId>io.quorate.samples</groupId>
  <artifactId>modules</artifactId>
  <version>1</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>17</maven.compiler.release>
    <quorate.version>0.11.0</quorate.version>
    <!-- Nodes, host:port,host:port,... -->
    <servers/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.quorate</groupId>
        <artifactId>quorate-bom</artifactId>
        <version>${quorate.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-client-core</artifactId>
    </dependency>
    <!-- To Quorate nodes. One of the two transports is enough. -->
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-transport-direct</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-transport-grpc</artifactId>
    </dependency>
    <!-- The library logs through slf4j; any binding will do. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>2.0.17</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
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
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.5.0</version>
        <configuration>
          <executable>${java.home}/bin/java</executable>
          <arguments>
            <argument>--module-path</argument>
            <modulepath/>
            <argument>--module</argument>
            <argument>io.quorate.samples.modules/io.quorate.samples.modules.ModuleSample</argument>
            <argument>${servers}</argument>
          </arguments>
        </configuration>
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
