<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
    "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!--
  Each rule enforces a convention that the compiler, Error Prone and the formatter do not cover.
  checkstyle-suppressions.xml lists the exemptions.
-->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <property name="fileExtensions" value="java"/>

  <!-- Each package documents its purpose in one sentence. -->
  <module name="JavadocPackage"/>

  <module name="TreeWalker">
    <!-- The target is 60 lines. -->
    <module name="MethodLength">
      <property name="max" value="90"/>
      <property name="countEmpty" value="false"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <!-- No JDK internals: use VarHandle instead of Unsafe. -->
    <module name="IllegalImport">
      <property name="illegalPkgs" value="sun, com.sun.proxy, jdk.internal"/>
    </module>
    <!-- A public type documents its purpose, thread safety and failure modes. -->
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <!-- A test injects a clock or awaits a condition. -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="Sleep"/>
      <property name="format" value="\bThread\.sleep\b"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="Do not sleep in a test: inject a clock, or await the condition with a timeout."/>
    </module>
    <!-- Only commands print, and only main classes exit the process. -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="Printing"/>
      <property name="format" value="\bSystem\.(out|err|exit)\b|\.printStackTrace\(\)"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="Only commands print or exit: report to an ErrorHandler or throw."/>
    </module>
    <!-- Number formatting and case conversion must not depend on the default locale. -->
    <module name="MatchXpath">
      <property name="id" value="Locale"/>
      <property name="query"
          value="//METHOD_CALL[DOT/IDENT[@text='formatted']
              or (DOT/IDENT[@text='printf'] or DOT[IDENT[1][@text='String'] and IDENT[2][@text='format']])
                  and not(ELIST/EXPR[1]/DOT/IDENT[@text='Locale'])
              or DOT/IDENT[@text='toLowerCase' or @text='toUpperCase'] and not(ELIST/EXPR)]"/>
      <message key="matchxpath.match" value="This depends on the user''s locale: pass Locale.ROOT."/>
    </module>
  </module>
</module>
