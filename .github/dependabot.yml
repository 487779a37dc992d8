version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # These must fit together.
      network:
        patterns: ["io.netty:*", "io.projectreactor:*", "io.rsocket:*"]
      plugins:
        patterns: ["org.apache.maven.plugins:*"]
    ignore:
      # Later versions change what a logged statement does.
      - dependency-name: org.xerial:sqlite-jdbc
      # The tests use the oldest supported Maven on purpose.
      - dependency-name: org.apache.maven:apache-maven
  - package-ecosystem: npm
    directory: /verification/system-tests/src/test/js
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
