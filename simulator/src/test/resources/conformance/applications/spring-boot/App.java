package lab;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.client.RestTemplateBuilder;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

/** One jar with two roles, chosen by the profile: orders or payments. Work is sleep. */
@SpringBootApplication
public class App {
  public static void main(String[] args) {
    SpringApplication.run(App.class, args);
  }

  /** Turns on the defects of a bad release in place: POST /actuator/defect. */
  @Component
  @Endpoint(id = "defect")
  public static class Defect {
    volatile double fail, leak, slow = 1;
    volatile int retain;
    final Queue<byte[]> retained = new ConcurrentLinkedQueue<>();
    final Queue<Connection> leaked = new ConcurrentLinkedQueue<>();

    @WriteOperation
    public void set(double fail, double leak, double slow, int retain) throws SQLException {
      this.fail = fail;
      this.leak = leak;
      this.slow = slow;
      this.retain = retain;
      if (retain == 0) retained.clear();
      for (Connection c; leak == 0 && (c = leaked.poll()) != null; ) c.close();
    }

    void work(long millis) throws InterruptedException {
      if (retain > 0) retained.add(new byte[retain]);
      Thread.sleep((long) (millis * slow));
      if (ThreadLocalRandom.current().nextDouble() < fail)
        throw new IllegalStateException("bad release");
    }
  }

  @RestController
  @Profile("orders")
  static class Orders {
    final JdbcTemplate db;
    final DataSource pool;
    final RestTemplate payments;
    final Defect defect;

    Orders(
        JdbcTemplate db,
        DataSource pool,
        RestTemplateBuilder http,
        Defect defect,
        @Value("${payments.url}") String url) {
      this.db = db;
      this.pool = pool;
      this.defect = defect;
      this.payments =
          http.rootUri(url)
              .setConnectTimeout(Duration.ofSeconds(2))
              .setReadTimeout(Duration.ofSeconds(2))
              .build();
    }

    @GetMapping("/orders/{id}")
    String read(@PathVariable long id) throws Exception {
      defect.work(10);
      leak();
      return db.queryForList("select item from orders where id = ?", String.class, id).toString();
    }

    @PostMapping("/orders")
    String write() throws Exception {
      defect.work(10);
      payments.postForObject("/payments", "", String.class);
      leak();
      db.update("insert into orders (item) values ('book')");
      return "ok";
    }

    void leak() throws SQLException {
      if (ThreadLocalRandom.current().nextDouble() >= defect.leak) return;
      Connection c = pool.getConnection();
      if (defect.leak > 0) defect.leaked.add(c);
      else c.close();
    }
  }

  @RestController
  @Profile("payments")
  static class Payments {
    final Defect defect;

    Payments(Defect defect) {
      this.defect = defect;
    }

    @PostMapping("/payments")
    String pay() throws Exception {
      defect.work(40);
      return "paid";
    }
  }
}
