package dev.skew.audit.change;

import dev.skew.audit.change.FeedReaders.Reader;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Repository;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the workloads that stop being scraped, and the alerts that lose one of their jobs. */
final class ScrapeLosses {
  private final Comparison comparison;
  private final List<Feed> earlier;
  private final List<Feed> current;
  private final Pairs<Feed> feeds;
  private final FeedReaders readers;

  ScrapeLosses(Comparison comparison, List<Comparison.Passage> passages) {
    this.comparison = comparison;
    this.earlier =
        comparison.earlierFeeds().stream().filter(each -> each.works().isPossible()).toList();
    this.current =
        comparison.currentFeeds().stream()
            .sorted(Comparator.comparing((Feed each) -> each.works().answer()).reversed())
            .toList();
    this.feeds =
        new Pairs<>(
            earlier,
            current,
            List.of(
                each -> List.of(serverOf(each), workloadOf(each), each.job().name()),
                each ->
                    List.of(serverOf(each), workloadOf(each), each.addresses(), each.endpoint()),
                each -> List.of(workloadOf(each), each.job().name()),
                each -> each.workload().isEmpty() ? each.addresses() : List.of(workloadOf(each))));
    this.readers = new FeedReaders(comparison, passages, feeds.added());
  }

  /** Names the server of an earlier or a current feed as the current revision does. */
  private Part serverOf(Feed feed) {
    return comparison.servers().successorOf(feed.server()).orElse(feed.server()).part();
  }

  private List<String> workloadOf(Feed feed) {
    return feed.workload()
        .map(each -> comparison.workloads().successorOf(each).orElse(each))
        .map(each -> List.of(each.kind(), each.name(), each.path()))
        .orElse(List.of());
  }

  List<Loss> all() {
    return earlier.stream().flatMap(this::lossesOf).toList();
  }

  private Stream<Loss> lossesOf(Feed feed) {
    Optional<Feed> successor = feeds.successorOf(feed);
    return successor.filter(each -> worksAsWell(each, feed)).isPresent()
        ? lossesOfRunning(feed, successor.get())
        : lossOfStopped(feed, successor).stream();
  }

  private Stream<Loss> lossesOfRunning(Feed feed, Feed successor) {
    Optional<Loss> ofSeries = lostReaders(feed, successor).or(() -> lostLabel(feed, successor));
    if (ofSeries.isPresent()) {
      return ofSeries.stream();
    }
    List<Loss> ofTargets = lostTargets(feed, successor);
    return ofTargets.isEmpty() ? otherEndpoint(feed, successor).stream() : ofTargets.stream();
  }

  private Optional<Loss> lossOfStopped(Feed feed, Optional<Feed> successor) {
    if (comparison.servers().successorOf(feed.server()).isEmpty()
        && !comparison.now().wiring().servers().isEmpty()) {
      return Optional.empty(); // the environment has ended, or its alerts tell the loss
    }
    Optional<Feed> sameJob =
        successor.or(
            () ->
                onServerOf(feed)
                    .filter(each -> each.job().name().equals(feed.job().name()))
                    .findFirst());
    Optional<Workloads.Workload> workload =
        feed.workload().flatMap(comparison.workloads()::successorOf);
    if (successor.isEmpty() && (isReplacedNearby(feed) || hasTwin(feed))) {
      return Optional.empty();
    }
    List<Reader> deprived =
        readers.deprivedOf(feed, reader -> feed.isAmong(reader.before().meant()));
    if (workload.isPresent() && !isScrapedOtherwise(feed)) {
      return Optional.of(unscraped(feed, workload.get(), sameJob, deprived));
    }
    if (feed.workload().isEmpty()) {
      boolean isSettled =
          successor.isEmpty() && (sameJob.isPresent() || hasEndedWithWorkload(feed));
      return isSettled ? Optional.empty() : Optional.of(lostOutside(feed, successor, deprived));
    }
    boolean isLeftBehind =
        sameJob
            .filter(
                each ->
                    feeds.isAdded(each) && each.workload().isEmpty() && !each.hasAddressOutside())
            .isPresent();
    return (deprived.isEmpty() || (workload.isEmpty() && !isLeftBehind))
        ? Optional.empty()
        : Optional.of(lostJob(feed, sameJob, deprived));
  }

  /** The files of two environments can give one server the same job twice. */
  private boolean hasTwin(Feed feed) {
    return onServerOf(feed)
        .filter(each -> each.job().name().equals(feed.job().name()) && worksAsWell(each, feed))
        .anyMatch(each -> workloadOf(each).equals(workloadOf(feed)) || feed.isSettledBy(each));
  }

  private boolean isSameMonitor(Feed now, Feed before) {
    return comparison
        .now()
        .revision()
        .pathOf(now.job().origin())
        .equals(comparison.before().revision().pathOf(before.job().origin()));
  }

  /** The monitor of a chart and one written by hand can stand for the same unseen pods. */
  private boolean isReplacedNearby(Feed feed) {
    String path = comparison.before().revision().pathOf(feed.job().origin());
    return feed.isPresumed()
        && feeds.added().stream()
            .filter(each -> each.isPresumed() && worksAsWell(each, feed))
            .filter(
                each ->
                    each.workload().isPresent()
                        || feed.workload().isEmpty()
                        || !isSameMonitor(each, feed))
            .anyMatch(
                each -> areNear(path, comparison.now().revision().pathOf(each.job().origin())));
  }

  /** Whether two files are in one directory, or in two directories of one application. */
  private static boolean areNear(String path, String other) {
    String parent = FileNames.directory(FileNames.directory(path).replaceFirst("/$", ""));
    return FileNames.directory(path).equals(FileNames.directory(other))
        || (!parent.isEmpty() && other.startsWith(parent));
  }

  /** The files cannot show whether a host outside them has been retired together with its job. */
  private Loss lostOutside(Feed feed, Optional<Feed> successor, List<Reader> deprived) {
    if (deprived.stream().anyMatch(each -> !each.watchesAnyTarget())) {
      return lostJob(feed, successor, deprived);
    }
    boolean mayBeRetired = successor.isEmpty() && !feed.isPresumed();
    String effect =
        mayBeRetired
            ? "removes the job %s, whose targets may still exist"
            : "stops the job %s, but removes no workload";
    return loss(
        mayBeRetired ? Loss.Kind.UNDECIDED : Loss.Kind.REGRESSION,
        effect.formatted(feed.job().name()),
        feed,
        successor,
        deprived);
  }

  private static boolean worksAsWell(Feed now, Feed before) {
    return now.works().answer().compareTo(before.works().answer()) >= 0
        || AlertLosses.isUnreadable(now.works());
  }

  private Stream<Feed> onServerOf(Feed feed) {
    Part server = serverOf(feed);
    return current.stream().filter(each -> each.server().part().equals(server));
  }

  /** A release has many programs, so one of its jobs does not make up for another. */
  private boolean isScrapedOtherwise(Feed feed) {
    return !feed.workload().orElseThrow().isInstallation()
        && onServerOf(feed)
            .anyMatch(each -> workloadOf(each).equals(workloadOf(feed)) && worksAsWell(each, feed));
  }

  private Loss unscraped(
      Feed feed, Workloads.Workload workload, Optional<Feed> sameJob, List<Reader> deprived) {
    if (sameJob.filter(each -> feeds.isAdded(each) && each.hasAddressOutside()).isPresent()) {
      String effect =
          "points the job %s at an address that may not be that of %s"
              .formatted(feed.job().name(), workload);
      return loss(Loss.Kind.UNDECIDED, effect, feed, sameJob, deprived);
    }
    Optional<Feed> discovering = discovering(feed, workload);
    if (discovering.isPresent()) {
      String effect =
          "leaves it to the service discovery of the job %s to find %s"
              .formatted(discovering.get().job().name(), workload);
      return loss(Loss.Kind.UNDECIDED, effect, feed, discovering, deprived);
    }
    boolean isSuspected =
        feeds.successorOf(feed).filter(each -> each.works().isPossible()).isPresent();
    boolean hasOtherJobs =
        onServerOf(feed)
            .anyMatch(each -> workloadOf(each).equals(workloadOf(feed)) && worksAsWell(each, feed));
    String effect =
        (isSuspected ? "may stop " : "stops ")
            + (hasOtherJobs ? "the job " + feed.job().name() + " of " : "the scraping of ")
            + workload;
    return loss(Loss.Kind.REGRESSION, effect, feed, sameJob, deprived);
  }

  /** A job whose service discovery may have taken over a workload. */
  private Optional<Feed> discovering(Feed feed, Workloads.Workload workload) {
    return onServerOf(feed)
        .filter(each -> worksAsWell(each, feed))
        .filter(
            each -> {
              Discovery discovery = new Discovery(each.job());
              return (discovery.isOpen() && discovery.isNewTo(feed.server()))
                  || discovery.readsLabelsOf(workload);
            })
        .findFirst();
  }

  /** Whether the change also removes a workload or an alert that an outside job seems to be for. */
  private boolean hasEndedWithWorkload(Feed feed) {
    String path = comparison.before().revision().pathOf(feed.job().origin());
    List<String> words = List.of(feed.job().name().split("/", -1));
    return comparison.workloads().removed().stream()
            .anyMatch(
                each ->
                    areNear(path, each.path())
                        || words.stream()
                            .anyMatch(
                                word ->
                                    word.equals(each.name())
                                        || Spellings.areRelated(word, each.name())))
        || comparison.alerts().removed().stream()
            .flatMap(each -> each.ways().stream())
            .anyMatch(each -> feed.isAmong(Supply.of(each.trace().series().reliance()).meant()));
  }

  /** The alerts that the job no longer supplies, although it still runs. */
  private Optional<Loss> lostReaders(Feed feed, Feed successor) {
    // An alert that also has listed targets is not said to rely on discovered ones.
    boolean isFoundAgain =
        successor.hasUnlistedTargets()
            && (successor.jobLabels().equals(feed.jobLabels())
                || successor.jobLabels().contains(Optional.<String>empty()));
    List<Reader> deprived =
        readers.deprivedOf(
            feed,
            reader ->
                (!isFoundAgain
                        && feed.isAmong(reader.before().meant())
                        && !successor.isAmong(reader.now().possible()))
                    || (feed.isAmong(reader.before().possible())
                        && reader.passage().current().metrics().stream()
                            .anyMatch(metric -> successor.drops(metric) && !feed.drops(metric))));
    return deprived.isEmpty()
        ? Optional.empty()
        : Optional.of(lostJob(feed, Optional.of(successor), deprived));
  }

  /** The alerts that select a label which the job no longer gives its series. */
  private Optional<Loss> lostLabel(Feed feed, Feed successor) {
    LostLabels labels = new LostLabels(feed, successor, comparison.now().wiring().hosts());
    Map<LostLabels.Lost, List<Reader>> deprived = new LinkedHashMap<>();
    for (Reader reader : readers.deprivedOf(feed, each -> feed.isAmong(each.before().possible()))) {
      labels
          .of(reader.passage())
          .ifPresent(lost -> deprived.computeIfAbsent(lost, key -> new ArrayList<>()).add(reader));
    }
    return deprived.entrySet().stream()
        .map(
            each -> {
              String effect =
                  "takes the label %s, which is selected by %s, from the job %s"
                      .formatted(each.getKey().label(), Loss.ALERTS, successor.job().name());
              return loss(
                  each.getKey().kind(), effect, feed, Optional.of(successor), each.getValue());
            })
        .min(Comparator.comparing(Loss::kind));
  }

  /** A host that another job still watches has not been retired together with its target. */
  private List<Loss> lostTargets(Feed feed, Feed successor) {
    if (new Discovery(successor.job()).isNewTo(feed.server())) {
      return List.of(); // the discovery may find what the list had
    }
    List<Loss> losses = new ArrayList<>();
    for (RemovedTarget removed :
        RemovedTarget.between(feed, successor, onServerOf(feed).toList())) {
      List<Reader> deprived =
          readers.deprivedOf(
              feed,
              reader ->
                  !reader.watchesAnyTarget()
                      && reader.before().meant().contains(feed.job().part())
                      && reader.before().meant().contains(removed.target().part()));
      String effect =
          "takes the target %s from %s".formatted(removed.address(), Loss.ALERTS)
              + removed
                  .otherJob()
                  .map(job -> ", although the job " + job + " still watches its host")
                  .orElse(", and its host may still exist");
      Loss.Kind kind = removed.otherJob().isPresent() ? Loss.Kind.REGRESSION : Loss.Kind.UNDECIDED;
      if (!deprived.isEmpty()) {
        losses.add(loss(kind, effect, feed, Optional.of(successor), deprived));
      }
    }
    return losses;
  }

  /** The files rarely show where a program answers, or which labels a chart gives its pods. */
  private Optional<Loss> otherEndpoint(Feed feed, Feed successor) {
    String job = "the job " + successor.job().name();
    Optional<Feed> now = Optional.of(successor);
    Optional<String> port = unmentionedPort(feed, successor);
    if (port.isPresent()) {
      String effect =
          "points %s at the port %s, which no other line names".formatted(job, port.get());
      return Optional.of(loss(Loss.Kind.REGRESSION, effect, feed, now, List.of()));
    }
    List<Reader> wired = readers.wiredThrough(feed);
    Optional<String> moved =
        wired.isEmpty()
            ? Optional.empty()
            : new MovedEndpoint(comparison, feed, successor).inJobAlone();
    if (moved.isPresent()) {
      String effect =
          "points %s at %s, which may take the series from %s"
              .formatted(job, moved.get(), Loss.ALERTS);
      return Optional.of(loss(Loss.Kind.REGRESSION, effect, feed, now, wired));
    }
    if (feed.selectsOwnRelease()
        && successor.isPresumed()
        && !successor.selectsOwnRelease()
        && !successor.selectedValues().isEmpty()) {
      String effect =
          "makes %s select another name than that of %s"
              .formatted(job, successor.workload().orElseThrow());
      return Optional.of(loss(Loss.Kind.REGRESSION, effect, feed, now, List.of()));
    }
    boolean isMoved =
        feed.works().answer() == Answer.YES
            && successor.endpoint().size() == feed.endpoint().size()
            && !successor.endpoint().equals(feed.endpoint());
    return isMoved
        ? Optional.of(
            loss(
                Loss.Kind.UNDECIDED,
                "gives " + job + " another path, port or selector",
                feed,
                now,
                List.of()))
        : Optional.empty();
  }

  /** A port that moves in the job alone has not moved in the workload. */
  private Optional<String> unmentionedPort(Feed feed, Feed successor) {
    if (successor.workload().isEmpty() || feed.ports().isEmpty()) {
      return Optional.empty();
    }
    Repository repository = comparison.now().wiring().repository();
    return successor.ports().stream()
        .filter(port -> !feed.ports().contains(port))
        .filter(
            port ->
                repository.files().keySet().stream()
                        .flatMap(name -> repository.linesOf(name).stream())
                        .filter(Pattern.compile("(?<!\\d)" + port + "(?!\\d)").asPredicate())
                        .count()
                    == 1)
        .findFirst();
  }

  private Loss lostJob(Feed feed, Optional<Feed> successor, List<Reader> deprived) {
    String effect =
        "takes the series of the job %s from %s".formatted(feed.job().name(), Loss.ALERTS);
    return loss(Loss.Kind.REGRESSION, effect, feed, successor, deprived);
  }

  private Loss loss(
      Loss.Kind kind, String effect, Feed feed, Optional<Feed> successor, List<Reader> deprived) {
    Stream<Origin> ofWorkload =
        feed.workload().flatMap(comparison.workloads()::successorOf).stream()
            .flatMap(each -> each.definitions().stream())
            .flatMap(Places::linesOf);
    return new Loss(
        kind,
        effect,
        feed.workload().map(Workloads.Workload::name).orElse(feed.job().name()),
        deprived.stream().map(each -> each.passage().current().name()).distinct().toList(),
        successor.stream()
            .flatMap(
                each -> Stream.concat(Stream.of(each.job().part()), each.targetParts().stream()))
            .toList(),
        successor.stream()
            .filter(each -> each.works().answer() != Answer.YES)
            .flatMap(each -> each.works().evidence().stream())
            .filter(each -> !each.isAssumed())
            .toList(),
        feed.lines().toList(),
        Stream.concat(successor.stream().flatMap(Feed::lines), ofWorkload).toList());
  }
}
