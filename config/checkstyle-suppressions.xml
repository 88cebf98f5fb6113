<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN"
    "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
  <!-- bench and the commands of results talk to a person. ArchUnit holds System.exit to their mains. -->
  <suppress id="Printing" files="[\\/]bench[\\/]src[\\/]"/>
  <!-- A process of its own, whose parent reads what it prints. -->
  <suppress id="Printing" files="[\\/](ClusterNodeProcess|Lifeline)\.java"/>
  <suppress id="Printing" files="[\\/]io[\\/]fizeau[\\/]results[\\/]cli[\\/]"/>
  <suppress id="Printing" files="[\\/]results[\\/]src[\\/]test[\\/].*Benchmark\.java"/>
  <suppress id="Sleep" files="[\\/]src[\\/]main[\\/]"/>
  <!-- What a test formats is read by no user. -->
  <suppress id="Locale" files="[\\/]src[\\/](test|jcstress)[\\/]"/>
  <!-- Tests mirror documented packages, and their names say what they are for. The conformance kit is no mere test. -->
  <suppress checks="JavadocPackage|MissingJavadocType" files="[\\/]src[\\/](test|jcstress)[\\/]java[\\/](?!io[\\/]fizeau[\\/]core[\\/]tck[\\/])"/>
</suppressions>
