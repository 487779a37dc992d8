# A cluster of one. docs/develop/tutorial.md shows how to start three.
raft:
  node: n1
  members: n1=127.0.0.1:7001
  directory: target/seats/single
  strict-bootstrap: true
  max-queue-time: 2s

server.address: 127.0.0.1
spring.web.resources.static-locations: classpath:/seats/
management.endpoints.web.exposure.include: health, metrics, raft
