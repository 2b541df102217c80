package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.SCRAPE_DURATION;

import dev.skew.rehearse.incident.metrics.Finding.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds when a server was unresponsive, and whether it crashed, paused or only missed scrapes. */
record Outages(ServerInventory inventory, RecordedServer server, DetectorResults evidence) {
  /** A scrape that fails sooner was refused; one that takes longer timed out. */
  private static final double REFUSED_SECONDS = 0.5;

  void detect() {
    List<Episode> outages = availability().episodes(up -> up == 0);
    List<Restarts.Restart> restarts = Restarts.of(server);
    for (Episode outage : outages) {
      Optional<Restarts.Restart> restart =
          restarts.stream()
              .filter(each -> each.before() <= outage.first())
              .filter(each -> each.after() >= outage.last())
              .findFirst();
      if (restart.isPresent()) {
        add(crash(outage, restart.get()));
      } else if (outage.isOpen()) {
        add(ongoing(outage));
      } else if (outage.before() == outage.last()) {
        evidence.addOutage(server, outage);
        evidence.note(
            server.name() + " was down only at its first scrape; it may have been starting.");
      } else if (wasRefused(outage)) {
        evidence.addOutage(server, outage);
        evidence.note(
            "%s was running but refused its exporter %s, as it does when it has too many connections."
                .formatted(server.name(), outage.fromTo()));
      } else {
        unresponsive(outage);
      }
    }
    for (Restarts.Restart each : restarts) {
      if (outages.stream().noneMatch(outage -> outage.covers(each.after(), 0))) {
        add(restartBetweenScrapes(each));
      }
    }
  }

  private void add(DetectedFault fault) {
    evidence.add(fault);
    evidence.addOutage(server, fault.when());
  }

  /** Adds a 0 for each scrape that is missing while other targets have theirs. */
  private Curve availability() {
    Curve seen = server.availability();
    Map<Long, Double> missing = new TreeMap<>();
    for (int i = 0; i < seen.size(); i++) {
      long next = i + 1 < seen.size() ? seen.time(i + 1) : inventory.lastMillis();
      for (long time = seen.time(i) + server.intervalMillis();
          time < next - server.intervalMillis() * 3 / 4;
          time += server.intervalMillis()) {
        if (isMonitored(time)) {
          missing.put(time, 0.0);
        }
      }
    }
    return Curve.merge(List.of(seen, Curve.of(missing)), Math::max);
  }

  /** Whether another target was scraped both shortly before and shortly after a time. */
  private boolean isMonitored(long millis) {
    return inventory.servers().stream()
        .flatMap(each -> Stream.of(each.target(), each.host()))
        .anyMatch(
            each ->
                !Double.isNaN(each.scrapes().at(millis, each.intervalMillis()))
                    && !each.scrapes().between(millis, millis + each.intervalMillis()).isEmpty());
  }

  private DetectedFault crash(Episode outage, Restarts.Restart restart) {
    Episode when =
        restart.startedMillis() > outage.last() - server.intervalMillis()
                && restart.startedMillis() <= outage.after()
            ? outage.endingIn(restart.startedMillis(), restart.startedMillis())
            : outage;
    boolean lostPower = hostIs(0, outage);
    String host = lostPower ? "; its host was down too" : "";
    String text = "%s, and %s%s.".formatted(describeMissed(outage), restart.evidence(), host);
    return DetectedFault.of(Kind.CRASH, server, when, text)
        .withFlags(lostPower ? "--kind power" : "--kind kill");
  }

  private DetectedFault restartBetweenScrapes(Restarts.Restart restart) {
    boolean isTimed =
        restart.startedMillis() > restart.before() && restart.startedMillis() <= restart.after();
    long started = isTimed ? restart.startedMillis() : restart.after();
    Episode when = new Episode(restart.before(), started - 200, started, started, 1);
    String text = "Between two scrapes, " + restart.evidence() + "; this may be a planned restart.";
    return DetectedFault.of(Kind.CRASH, server, when, text).withFlags("--kind kill");
  }

  private DetectedFault ongoing(Episode outage) {
    String text = describeMissed(outage) + " up to the end of the data";
    double scrapeSeconds = scrapeSeconds(server.target(), outage);
    if (hostIs(0, outage)) {
      return DetectedFault.of(Kind.CRASH, server, outage, text + ", and so did its host.")
          .withAlternatives(Kind.PARTITION)
          .withFlags("--kind power");
    }
    boolean isConfirmed = peersNoticed(outage).orElse(false) || exporterResponded(outage);
    if (scrapeSeconds >= REFUSED_SECONDS && hostIs(1, outage)) {
      return DetectedFault.of(
              Kind.PAUSE, server, outage, text + "; they timed out, and its host answered.")
          .withAlternativeIf(!isConfirmed, Kind.SCRAPE_FAILURE);
    }
    boolean isRefused = scrapeSeconds < REFUSED_SECONDS;
    text += isRefused ? "; they failed at once." : ".";
    return DetectedFault.of(Kind.CRASH, server, outage, text)
        .withAlternativeIf(!isRefused, Kind.PAUSE)
        .withAlternativeIf(!isRefused && !hostIs(1, outage), Kind.PARTITION)
        .withAlternativeIf(!isConfirmed, Kind.SCRAPE_FAILURE)
        .withFlags("--kind kill");
  }

  private boolean wasRefused(Episode outage) {
    return exporterResponded(outage)
        && scrapeSeconds(server.target(), outage) < REFUSED_SECONDS
        && Restarts.areVisible(server)
        && outage.before() < outage.first();
  }

  private static double scrapeSeconds(RecordedTarget scraped, Episode outage) {
    return scraped.max(SCRAPE_DURATION).during(outage).median();
  }

  private void unresponsive(Episode outage) {
    Optional<Boolean> noticed = peersNoticed(outage);
    boolean isReported = exporterResponded(outage);
    boolean isConfirmed = noticed.orElse(false) || isReported || companionTimedOut(outage);
    boolean isExporterOnly = !server.role().spec().upMetric.isEmpty() && !hostIs(0, outage);
    if (!isConfirmed && (noticed.isPresent() || isExporterOnly || outage.samples() < 2)) {
      evidence.note(
          "%s was not scraped %s, but nothing else shows a fault; this is treated as a monitoring gap."
              .formatted(server.name(), outage.fromTo()));
      return;
    }
    boolean isFromStart = outage.before() == outage.first();
    boolean survived = !isFromStart && Restarts.areVisible(server);
    boolean isHostDown = hostIs(0, outage);
    String text =
        describeMissed(outage)
            + (survived ? " without a restart" : "")
            + (noticed.orElse(false) ? ", and its peers lost contact with it" : "")
            + (isHostDown ? "; its host did not answer either." : ".");
    Kind kind = isHostDown ? Kind.PARTITION : Kind.PAUSE;
    add(
        DetectedFault.of(kind, server, withLateResponse(outage), text)
            .withAlternativeIf(!survived, Kind.CRASH)
            .withAlternativeIf(
                !hostIs(1, outage) && !isReported, isHostDown ? Kind.PAUSE : Kind.PARTITION)
            .withAlternativeIf(isReported && !server.target().has(SCRAPE_DURATION), Kind.OVERLOAD)
            .withAlternativeIf(!isConfirmed, Kind.SCRAPE_FAILURE)
            .withFlags(isHostDown ? "--clients" : ""));
  }

  /** A scrape that starts during a pause succeeds if the pause ends before its timeout. */
  private Episode withLateResponse(Episode outage) {
    double seconds = server.target().max(SCRAPE_DURATION).at(outage.after(), 0);
    return seconds > 1 && seconds < server.intervalMillis() / 1000.0
        ? outage.endingIn(outage.after(), outage.after() + Math.round(1000 * seconds))
        : outage;
  }

  private String describeMissed(Episode outage) {
    return "It missed " + outage.samples() + (outage.samples() == 1 ? " scrape" : " scrapes");
  }

  /** Whether most scrapes of its host during the outage had this value of {@code up}. */
  private boolean hostIs(int up, Episode outage) {
    if (server.role().isHost()) {
      return up == 0;
    }
    Curve scrapes = server.host().scrapes();
    Curve during = scrapes.during(outage).orElse(scrapes.between(outage.before(), outage.after()));
    return (up == 0 && during.size() <= 2 ? during.quantile(0) : during.median()) == up
        && (up == 0 || !hostIs(0, outage));
  }

  /** Whether a separate exporter responded and reported the server as down. */
  private boolean exporterResponded(Episode outage) {
    return server.target().max(server.role().spec().upMetric).during(outage).quantile(0) == 0;
  }

  /** Whether another program of its machine hung too, although the host answered. */
  private boolean companionTimedOut(Episode outage) {
    return hostIs(1, outage)
        && server.role().spec().companions.keySet().stream()
            .anyMatch(job -> scrapeSeconds(server.companion(job), outage) >= REFUSED_SECONDS);
  }

  /** Whether the other servers lost contact; empty if their metrics cannot show it. */
  private Optional<Boolean> peersNoticed(Episode outage) {
    long end = outage.after() + server.intervalMillis();
    List<Curve> during =
        inventory.peers(server).stream()
            .flatMap(peer -> server.role().spec().lostContact.apply(peer, server).stream())
            .map(each -> each.between(outage.before(), end))
            .toList();
    return during.stream().allMatch(Curve::isEmpty)
        ? Optional.empty()
        : Optional.of(during.stream().anyMatch(each -> each.max() > 0));
  }
}
