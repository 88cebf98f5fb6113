<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
    "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
  <!-- bench and the results commands print to the console. ArchUnit restricts System.exit to their main classes. -->
  <suppress id="Printing" files="[\\/]bench[\\/](src|fork|studies|validation)[\\/]"/>
  <!-- These run in child processes, whose output the parent reads. -->
  <suppress id="Printing" files="[\\/](HeartbeatInputStream|RemoteJvm)\.java"/>
  <suppress id="Printing" files="[\\/]io[\\/]fizeau[\\/]results[\\/]cli[\\/]"/>
  <suppress id="Printing" files="[\\/]results[\\/]src[\\/]test[\\/].*Benchmark\.java"/>
  <suppress id="Sleep" files="[\\/]src[\\/]main[\\/]"/>
  <!-- Users do not see the text that tests format. -->
  <suppress id="Locale" files="[\\/]src[\\/](test|jcstress)[\\/]"/>
  <!-- Tests need no Javadoc: they mirror documented packages and have descriptive names. -->
  <suppress checks="JavadocPackage|MissingJavadocType" files="[\\/]src[\\/](test|jcstress)[\\/]"/>
</suppressions>
