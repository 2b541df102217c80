package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An application with a component of each kind, and a shell to examine it. */
public final class SmallShop implements AutoCloseable {
  public static final String SCENARIO =
      """
      name: shop
      duration: 10m
      topology:
        nodes:
          - { role: service, service: ingress }
          - { role: service, service: web, count: 2 }
          - { role: service, service: orders }
          - { role: service, service: mailer }
          - { role: service, service: cache }
          - { role: service, service: emails }
          - { role: service, service: payments }
          - { role: service, service: blackbox }
          - { role: mysql }
          - { role: client }
      services:
        graph:
          - name: ingress
            ingress: { host: shop.example.com, certificateExpiresIn: 60d, routes: [{ path: /, to: web }] }
          - name: web
            endpoints:
              - { name: GET /products, calls: [{ to: mysql, cachedIn: cache }] }
              - { name: POST /checkout, share: 50%, calls: [orders] }
          - name: orders
            endpoints: [{ name: POST /orders, calls: [payments, mysql, emails] }]
            jobs: [{ name: export, every: 10s, work: 1s, calls: [mysql] }]
          - { name: mailer }
          - { name: cache, cache: { hitRatio: 95%, keys: 1000 } }
          - { name: emails, messageQueue: { consumer: mailer } }
          - { name: payments, external: { rateLimit: 20/s } }
          - { name: blackbox, probes: [{ url: "https://shop.example.com/products" }] }
        edges:
          - { from: web, to: orders, timeout: 3s, retry: { attempts: 0 } }
          - { from: orders, to: mysql, pool: { size: 3, wait: 500ms }, idleTimeout: 0s }
      workloads:
        - { name: users, target: services, start: 2s, open: { rate: 6/s } }
      """;

  private final SingleUserShell shell;

  /** Runs for 5 seconds, and then applies some {@code chaos service} commands. */
  SmallShop(String... commands) {
    this(TestScenarios.read(SCENARIO));
    Stream.of(commands).forEach(this::service);
  }

  SmallShop(Scenario scenario) {
    shell =
        new SingleUserShell(
            RunRequest.of(scenario, 1), 5 * SimTime.SECOND, List.of(), RunListener.NONE);
  }

  void service(String command) {
    run("chaos service " + command);
  }

  /** The output of a line that must succeed. */
  String run(String line) {
    ShellAnswer answer = shell.type(line);
    assertThat(answer.exitCode()).as("%s: %s", line, answer.text()).isZero();
    return answer.text();
  }

  String attempt(String line) {
    return shell.type(line).text();
  }

  /** What a pod logs in the next seconds. */
  String watch(String pod, int seconds) {
    return run("sleep %d; kubectl logs %s --since %ds".formatted(seconds, pod, seconds));
  }

  String logs(String pod) {
    return run("kubectl logs " + pod);
  }

  /** The only value of a query, after the next scrape. */
  double value(String query) {
    String text = run("sleep 15; promql '" + query + "'");
    Matcher value = Pattern.compile("=> (\\S+)").matcher(text);
    assertThat(value.find()).as(text).isTrue();
    return Double.parseDouble(value.group(1));
  }

  @Override
  public void close() {
    shell.close();
  }
}
