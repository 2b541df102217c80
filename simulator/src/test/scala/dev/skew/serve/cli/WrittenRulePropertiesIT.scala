package dev.skew.serve.cli

import com.fasterxml.jackson.databind.{JsonNode, ObjectMapper}
import dev.skew.SeededProperties
import dev.skew.rehearse.simulation.Simulation
import dev.skew.testkit.Soak
import java.nio.file.{Files, Path}
import java.time.{Duration, Instant}
import java.util.Comparator
import org.scalacheck.{Gen, Shrink}
import org.scalactic.anyvals.PosInt
import scala.jdk.CollectionConverters._
import scala.util.{Random, Using}

/** Whatever `tune --write` does to a noisy rule, a backtest of the written file shows that it is still safe. */
class WrittenRulePropertiesIT extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(PosInt.ensuringValid(if (Soak.ENABLED) 200 else 12))

  implicit def unshrunk[T]: Shrink[T] = Shrink.shrinkAny

  private val Start = Instant.parse("2024-06-03T00:00:00Z")
  private val Day = 1440

  /** A rise of one host's value, in minutes from the start. It ramps up, and then wavers by a share of its height. */
  private case class Rise(host: String, from: Int, ramp: Int, minutes: Int, height: Double, wavering: Double) {
    def start: Int = from + ramp
    def until: Int = start + minutes

    def at(minute: Int, random: Random): Double =
      if (minute < from || minute >= until) 0
      else if (minute < start) height * (minute - from) / ramp
      else height * (1 - wavering * random.nextDouble())
  }

  private case class Inputs(noise: List[Rise], outages: List[Rise], pending: Int, isUpper: Boolean, budget: String)

  private val hosts = Gen.oneOf("a", "b")

  private val nightly = for {
    host <- hosts
    minutes <- Gen.oneOf(8, 20, 90)
    height <- Gen.choose(110.0, 400.0)
  } yield List.tabulate(6)(day => Rise(host, day * Day + 120, 0, minutes, height, 0.05))

  private def outage(day: Int) = for {
    host <- hosts
    ramp <- Gen.oneOf(0, 20, 240)
    minutes <- Gen.oneOf(30, 120, 400)
    height <- Gen.choose(150.0, 900.0)
    wavering <- Gen.oneOf(0.0, 0.1, 0.3)
  } yield Rise(host, day * Day + 600, ramp, minutes, height, wavering)

  private val inputs = for {
    noise <- nightly
    first <- outage(1)
    second <- outage(4)
    pending <- Gen.oneOf(0, 2, 5)
    isUpper <- Gen.prob(0.7)
    budget <- Gen.oneOf("", " --page-budget 0/week")
  } yield Inputs(noise, List(first, second), pending, isUpper, budget)

  property("a written rule fires for each real episode, and stays firing through a lasting outage if the original did") {
    var changed = 0
    forAll(inputs) { files =>
      inDirectoryWith(files) { directory =>
        val tuning = skew(directory, "tune @rules.yml --accept-guesses --write @written.yml" + files.budget)
        changed += (if (tuning.at("/rules/0").has("advice")) 1 else 0)
        val before = firingMinutes(directory, "rules.yml")
        val after = firingMinutes(directory, "written.yml")

        files.outages.foreach { each =>
          val outage = each.start until each.until
          assert(outage.exists(minute => before(each.host -> minute)))
          val fromFirstAlert = outage.dropWhile(minute => !after(each.host -> minute))
          assert(fromFirstAlert.nonEmpty)
          val isLasting = each.minutes >= 120 && outage.drop(files.pending).forall(minute => before(each.host -> minute))
          if (isLasting) {
            val firing = fromFirstAlert.takeWhile(minute => after(each.host -> minute))
            assert(firing.last >= each.until - 1 - each.minutes / 4)
          }
        }
      }
    }
    assert(changed > 0, "no case had a rule to change")
  }

  /** One rise in every eight hours. Most are alike, and so may be those in the two listed incidents. */
  private val scattered = for {
    rises <- Gen.sequence[List[Rise], Rise](List.tabulate(18)(riseIn))
    listed <- Gen.pick(2, rises)
    pending <- Gen.oneOf(0, 2)
    isUpper <- Gen.prob(0.7)
  } yield Inputs(rises.filterNot(listed.contains), listed.toList, pending, isUpper, " --page-budget 2/week")

  private def riseIn(slot: Int) = for {
    host <- hosts
    offset <- Gen.choose(30, 300)
    minutes <- Gen.frequency(5 -> Gen.choose(5, 9), 1 -> Gen.choose(30, 90))
    height <- Gen.frequency(5 -> Gen.choose(110.0, 140.0), 1 -> Gen.choose(300.0, 900.0))
  } yield Rise(host, slot * 480 + offset, 0, minutes, height, 0)

  /** For each question a mark, or none to skip it. */
  private val replies = Gen.listOfN(8, Gen.frequency(6 -> Some("noise"), 1 -> Some("real"), 1 -> None))

  property("a written rule keeps every episode that was not answered as noise") {
    var removed = 0
    forAll(scattered, replies, Gen.prob(0.3)) { (files, marks, acceptsGuesses) =>
      inDirectoryWith(files) { directory =>
        val asked = skew(directory, "tune @rules.yml --write @written.yml" + files.budget)
        assert(Files.readString(directory.resolve("written.yml")) == Files.readString(directory.resolve("rules.yml")))

        val questions = asked.at("/history/questions").asScala.toList
        val answered = if (acceptsGuesses) Nil else questions.zip(marks).collect { case (each, Some(mark)) => each -> mark }
        val entries = answered.map { case (question, mark) => question.at(s"/entries/$mark").asText }
        Files.writeString(directory.resolve("answers.yaml"), asked.at("/history/episodesFileStart").asText + entries.mkString)
        val flag = if (acceptsGuesses) " --accept-guesses" else ""
        skew(directory, "tune @rules.yml --episodes @answers.yaml --write @written.yml" + flag + files.budget)

        val noise =
          if (acceptsGuesses) questions.filter(_.get("guess").asText == "noise")
          else answered.collect { case (question, "noise") => question }
        val noiseStarts = noise.flatMap(_.get("episodes").asScala).map(minuteOf(_, "from"))
        val after = firingMinutes(directory, "written.yml")
        val lost = (files.noise ++ files.outages).filterNot(each => (each.start until each.until).exists(minute => after(each.host -> minute)))
        lost.foreach(each => assert(noiseStarts.exists(minute => minute >= each.start && minute < each.until), each))
        assert(!acceptsGuesses || !lost.exists(files.outages.contains))
        removed += lost.size
      }
    }
    assert(removed > 0, "no edit removed an episode")
  }

  private def minuteOf(range: JsonNode, field: String) =
    Duration.between(Start, Instant.parse(range.get(field).asText)).toMinutes.toInt

  /** The hosts and minutes at which the rule of a file fires. */
  private def firingMinutes(directory: Path, file: String) =
    skew(directory, s"backtest @$file").at("/rules/0/firings").asScala.toSet.flatMap { (firing: JsonNode) =>
      (minuteOf(firing, "from") until minuteOf(firing, "to")).map(firing.at("/labels/host").asText -> _)
    }

  /** `@` stands for the directory. */
  private def skew(directory: Path, line: String) = {
    val arguments = s"$line --history @history.om --incidents @incidents.txt --format json".split(" ").toList
    val answer = new Terminal(new Simulation).in(directory).`type`(arguments.map(_.replace("@", s"$directory/")): _*)
    assert(answer.exitCode == 0, answer.err + answer.out)
    new ObjectMapper().readTree(answer.out)
  }

  private def history(files: Inputs) = {
    val random = new Random(1)
    val lines = for (host <- List("a", "b"); minute <- 0 until 6 * Day) yield {
      val level = 20 + (files.noise ++ files.outages).filter(_.host == host).map(_.at(minute, random)).sum
      s"""backlog{host="$host"} ${if (files.isUpper) level else 1000 - level} ${Start.getEpochSecond + 60L * minute}"""
    }
    lines.mkString("", "\n", "\n# EOF\n")
  }

  private def inDirectoryWith[T](files: Inputs)(use: Path => T): T = {
    val directory = Files.createTempDirectory("skew-written")
    val condition = if (files.isUpper) "backlog > 100" else "backlog < 900"
    def time(minute: Int) = Start.plusSeconds(60L * minute)
    List(
      "rules.yml" -> s"groups:\n- name: g\n  rules:\n  - alert: Backlog\n    expr: $condition\n    for: ${files.pending}m\n",
      "incidents.txt" -> files.outages.map(each => s"${time(each.start)}..${time(each.until)}\n").mkString,
      "history.om" -> history(files)
    ).foreach { case (name, content) => Files.writeString(directory.resolve(name), content) }
    try use(directory)
    finally Using.resource(Files.walk(directory))(_.sorted(Comparator.reverseOrder[Path]).forEach(Files.delete(_)))
  }
}
