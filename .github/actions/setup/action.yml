name: setup
description: Installs JDK 17 and 25, and gives root the cached Maven repository. For Linux on x86-64.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        # The last version is the default.
        java-version: |
          17
          25
        cache: maven
    - shell: bash
      run: |
        mkdir -p ~/.m2
        sudo mkdir -p /root/.m2 /usr/lib/jvm
        sudo mount --bind ~/.m2 /root/.m2
        sudo ln -sfn "$JAVA_HOME_17_X64" /usr/lib/jvm/jdk-17
        sudo ln -sfn "$JAVA_HOME_25_X64" /usr/lib/jvm/jdk-25
