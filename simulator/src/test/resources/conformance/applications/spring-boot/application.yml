# Everything that is not set here is the default of Spring Boot 3.3: 200 Tomcat threads, a Hikari pool of 10 with a wait
# of 30 s, no query timeout, a health check that includes the database, Actuator on the application's port, and an
# immediate shutdown.
server:
  address: 127.0.0.1
  port: ${PORT}
  tomcat.mbeanregistry.enabled: true
management:
  endpoints.web.exposure.include: health,prometheus,defect
  metrics.distribution.percentiles-histogram.http.server.requests: true
---
spring.config.activate.on-profile: orders
spring.application.name: orders
spring.datasource: { url: "jdbc:postgresql://127.0.0.1:${POSTGRES_PORT}/postgres", username: lab }
payments.url: http://127.0.0.1:${PAYMENTS_PORT}
---
spring.config.activate.on-profile: payments
spring.application.name: payments
spring.autoconfigure.exclude: org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration
