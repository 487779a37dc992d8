raft:
  members: n1=127.0.0.1:${RAFT_TEST_PORT}
  directory: target/data
# Only two tests need the web server, which takes long to start and to process ahead of time.
spring.main.web-application-type: none
server:
  address: 127.0.0.1
  port: 0
spring.reactor.netty.shutdown-quiet-period: 0s
management.endpoint.health:
  probes.enabled: true
  show-details: always
