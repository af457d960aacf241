<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
  "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
  <!-- Tests are read by their names. -->
  <suppress checks="Javadoc" files="[\\/]src[\\/]test[\\/]"/>
  <!-- A benchmark's class says what is measured; its methods are public because JMH wants them so: a sentence each will do. -->
  <suppress checks="JavadocMethod" files="[\\/]benchmarks[\\/]src[\\/].*Benchmark\.java$"/>

  <!-- These modules have no API. A sentence for each type and method will do, with tags where they say more than a name. -->
  <suppress checks="[.]Javadoc(Method|Type)" files="[\\/](benchmarks|comparisons|load-generator|cli|cli-support|node-requests|ring-etcd|etcd-client|redis-client|user-files|load-target-(?!api)[a-z]+)[\\/]src[\\/]"/>

  <!-- What is public below a module's "internal" is so only for its other packages: comments go where they say something. -->
  <suppress checks="JavadocMethod|JavadocVariable|[.]JavadocType" files="[\\/]io[\\/]quorate[\\/].+[\\/]internal[\\/]"/>

  <!-- The command line talks to a person. -->
  <suppress id="Printing" files="[\\/](benchmarks|comparisons|load-generator|cli|cli-support)[\\/]src[\\/]"/>
  <suppress id="Printing" files="[\\/]src[\\/]test[\\/]"/>

  <!-- The client and the node run under simulation; the one class that may look at the real clock is SystemEnv. -->
  <suppress id="Clock" files="[\\/](testkit|junit|transport-inprocess|transport-grpc|transport-direct|transport-redis|redis-client|etcd-client|ring-source|ring-etcd|micrometer|opentelemetry|spring-cache|load-target-[a-z]+|benchmarks|comparisons|load-generator|cli|cli-support|node-server|node-grpc|node-requests)[\\/]src[\\/]"/>
  <suppress id="Clock" files="[\\/]io[\\/]quorate[\\/]internal[\\/](net[\\/]|tls[\\/]TrialAuthority)"/>
  <suppress id="Clock" files="[\\/]src[\\/]test[\\/]"/>
  <suppress id="Clock" files="[\\/]io[\\/]quorate[\\/]time[\\/]SystemEnv\.java$"/>

  <suppress id="TestSleep" files="[\\/]src[\\/]main[\\/]"/>
</suppressions>
