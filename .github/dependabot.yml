version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # These versions do not run on JDK 17.
      - dependency-name: com.google.errorprone:*
        versions: ["[2.43,)"]
      - dependency-name: org.opensearch.test:framework
        versions: ["[3,)"]
      # These versions do not run on Maven 3.8.
      - dependency-name: org.apache.maven.plugins:maven-enforcer-plugin
        versions: ["[3.8,)"]
      # The Java API exposes Pekko for Scala 2.13, and the testkit is an extension of JUnit 5.
      - dependency-name: org.scala-lang:*
        update-types: [version-update:semver-major]
      - dependency-name: org.junit*
        update-types: [version-update:semver-major]

  - package-ecosystem: npm
    directory: /visualizer
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/prepare]
    schedule:
      interval: monthly
