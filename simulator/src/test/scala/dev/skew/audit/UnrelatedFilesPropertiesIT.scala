package dev.skew.audit

import dev.skew.SeededProperties
import dev.skew.testkit.Checkout
import dev.skew.monitoring.Wiring
import dev.skew.monitoring.repository.RepositoryFile
import dev.skew.testkit.Soak
import java.nio.charset.StandardCharsets.{ISO_8859_1, UTF_16}
import java.nio.file.{Files, Path}
import java.util.Comparator
import org.scalacheck.{Gen, Shrink}
import org.scalactic.anyvals.PosInt
import scala.jdk.CollectionConverters._
import scala.util.Using

/** Adding files that nothing refers to changes no answer of an audit, and none of its defects. */
class UnrelatedFilesPropertiesIT extends SeededProperties {

  implicit override val generatorDrivenConfig: PropertyCheckConfiguration =
    PropertyCheckConfiguration(PosInt.ensuringValid(if (Soak.ENABLED) 200 else 15))

  implicit def unshrunk[T]: Shrink[T] = Shrink.shrinkAny

  /** Small repositories, each of which is sound or has one defect. */
  private val repositories: List[Path] =
    Using.resource(Files.list(Checkout.path("simulator/jobs/audit/src/test/resources/audit-cases")))(
      _.iterator.asScala.toList.sortBy(_.toString)
    )

  private class Unrelated(kind: String, val files: (String, Array[Byte])*) {
    override def toString: String = kind
  }

  private def bytes(text: String) = text.getBytes(ISO_8859_1)

  private def service(name: String) =
    s"apiVersion: v1\nkind: Service\nmetadata:\n  name: $name\nspec:\n  ports:\n    - port: 25\n"

  private val noise = Array.tabulate(600)(i => (i * 37 + 11).toByte)

  private val unrelated = List(
    new Unrelated("binary", "logo.tpl" -> noise),
    new Unrelated("encrypted", "credentials.yaml" -> (bytes("\u0000GITCRYPT\u0000") ++ noise)),
    new Unrelated("vault", "vault.yaml" -> bytes("$ANSIBLE_VAULT;1.1;AES256\n6231336539666234\n")),
    new Unrelated("UTF-16", "phrases.yaml" -> "greeting: hello\n".getBytes(UTF_16)),
    new Unrelated("oversized", "postcodes.yaml" -> bytes("- 1000000\n" * 900000)),
    new Unrelated("broken YAML", "relay.yaml" -> bytes(service("relay") + "  selector: [")),
    new Unrelated(
      "template",
      "relay.yaml.j2" -> bytes(service("relay") + "{% for port in ports %}\n{{ port }}: [\n{% endfor %}\n")
    ),
    new Unrelated("manifest", "newsletter.yaml" -> bytes(service("newsletter"))),
    new Unrelated(
      "chart",
      "mailer/Chart.yaml" -> bytes("apiVersion: v2\nname: mailer\nversion: 1.0.0\n"),
      "mailer/values.yaml" -> bytes("resources: {}\n"),
      "mailer/templates/service.yaml" -> bytes(service("{{ include \"mailer.fullname\" . }}"))
    )
  )

  private val additions: Gen[List[(Unrelated, String)]] =
    Gen.listOfN(3, Gen.zip(Gen.oneOf(unrelated), Gen.oneOf("", "mail/", "apps/mail/")))

  private def answers(root: Path): List[String] = {
    val audit = Auditor.ofFiles(Wiring.read(RepositoryFile.at(root)))
    val alerts = audit.alerts.asScala.map(path =>
      s"${path.alert.name}: ${path.stages.iterator.asScala.map(_.answer).mkString(" ")} ${path.receivers}"
    )
    (alerts ++ audit.defects.asScala.map(each => s"${each.level} ${each.check} ${each.place}")).toList
  }

  private def write(file: Path, content: Array[Byte]): Unit = {
    Files.createDirectories(file.getParent)
    val _ = Files.write(file, content)
  }

  private def filesBelow(root: Path): List[Path] =
    Using.resource(Files.walk(root))(_.sorted(Comparator.reverseOrder[Path]()).iterator.asScala.toList)

  property("an unrelated file changes no answer") {
    forAll(Gen.oneOf(repositories), additions) { (repository, added) =>
      val copy = Files.createTempDirectory("repository")
      try {
        for (file <- filesBelow(repository) if Files.isRegularFile(file))
          write(copy.resolve(repository.relativize(file)), Files.readAllBytes(file))
        val before = answers(copy)

        for ((addition, directory) <- added; (name, content) <- addition.files)
          write(copy.resolve(directory + name), content)

        assert(answers(copy) == before)
      } finally filesBelow(copy).foreach(Files.delete)
    }
  }
}
