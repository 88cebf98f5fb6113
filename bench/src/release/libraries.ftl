<#-- The input of collect-licenses: one line for each library. -->
<#list dependencyMap as entry>
<#assign library = entry.getKey()>
${library.groupId}|${library.artifactId}|${library.version}|${entry.getValue()?sort?join(", ")}
</#list>
