package dev.skew.system.service;

import static dev.skew.rehearse.tune.PlannedFault.repeated;
import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.system.service.ComponentFaults.Certificate;
import dev.skew.system.service.ComponentFaults.Flush;
import dev.skew.system.service.ComponentFaults.Poison;
import dev.skew.system.service.ComponentFaults.RateLimit;
import dev.skew.system.service.RolloutFaults.Release;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.ServiceFault.Fail;
import java.util.List;
import java.util.stream.Stream;

/** The plan of {@code skew tune} for rules that read the signals of an application. */
final class ApplicationPlan {

  private ApplicationPlan() {}

  static PlannedSystem create() {
    return new PlannedSystem(
        "application",
        PlannedSystem.Subject.APPLICATION,
        ScrapeJob.BLACKBOX.label(),
        "/dev/skew/system/service/application-plan.yaml",
        Stream.of(requestFaults(), dependencyFaults(), backgroundFaults())
            .flatMap(List::stream)
            .toList());
  }

  private static List<PlannedFault> requestFaults() {
    return List.of(
        release("app-few-errors", "a release fails 3% of the requests", "fail", "3%"),
        release("app-errors", "a release fails 20% of the requests", "fail", "20%"),
        release("app-outage", "a release fails all requests and jobs", "fail", "100%"),
        release("app-slow", "a release takes 600ms instead of 20ms", "slow", "30"),
        release("app-very-slow", "a release takes 3s instead of 20ms", "slow", "150"),
        release("app-pool-leak", "a release leaks database connections", "leak-connections", "20%"),
        sustained(
            "app-backends-down",
            "all instances behind the ingress are down",
            chaos(Crash.class).on("web-0,web-1")),
        sustained(
            "app-certificate-expiring",
            "the certificate of the ingress expires in 2 days",
            chaos(Certificate.class).with("service", "gateway").with("expires-in", "2d")),
        sustained(
            "app-certificate-expired",
            "the certificate of the ingress has expired",
            chaos(Certificate.class).with("service", "gateway").with("expires-in", "0s")));
  }

  private static List<PlannedFault> dependencyFaults() {
    return List.of(
        sustained(
            "app-database-down", "the database is down", chaos(Crash.class).on("mysql-0,mysql-1")),
        repeated(
            "app-cache-cold",
            "the cache is flushed every 2m",
            chaos(Flush.class).with("service", "pages"),
            "2m"),
        sustained(
            "app-dependency-down",
            "an external service fails all calls",
            chaos(Fail.class).with("service", "payments")),
        sustained(
            "app-rate-limited",
            "an external service rejects half of the calls with 429",
            chaos(RateLimit.class).with("service", "payments").with("to", "0.6/s")));
  }

  private static List<PlannedFault> backgroundFaults() {
    return List.of(
        repeated(
            "app-poison-messages",
            "one message after another blocks the queue for 5m and is dead-lettered",
            chaos(Poison.class).with("service", "emails"),
            "5m"),
        sustained(
            "app-consumer-down",
            "the only consumer of the queue is down",
            chaos(Crash.class).on("mailer-0")));
  }

  private static PlannedFault release(String name, String description, String defect, String size) {
    return sustained(
        name,
        description,
        chaos(Release.class).with("service", "web").with("version", "v2.2.0").with(defect, size));
  }
}
