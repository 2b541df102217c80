package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.RecordingWriter;
import dev.skew.rehearse.recording.UnreadableRecordingException;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Manifests in the shell, and in its recording. */
class ApplyTest extends ClusterShell {

  @Test
  void theManifestsOfTheScenarioRestoreItsObjects() {
    assertThat(run("kubectl apply -f ~/manifests").lines())
        .hasSizeGreaterThan(10)
        .allMatch(line -> line.endsWith(" unchanged"));
    assertThat(recorded()).isEmpty();

    run("kubectl delete -f manifests/deployment-web.yaml; kubectl delete secret db");

    assertThat(run("kubectl apply -f manifests | grep -v unchanged"))
        .isEqualTo("deployment.apps/web created\nsecret/db created\n");
    assertThat(run("kubectl rollout status deploy/web")).endsWith("successfully rolled out\n");
  }

  @Test
  void applyRemovesOnlyWhatAManifestUsedToHave() {
    run("kubectl set env deploy/web EXTRA=1; kubectl set image deploy/web web=web:v2");

    run("sed -i '/LEVEL/,+1d; /readinessProbe/,/timeoutSeconds/d' manifests/deployment-web.yaml");
    assertThat(run("kubectl apply -f manifests/deployment-web.yaml")).endsWith("configured\n");

    assertThat(field("deploy/web", "..env[*].name")).isEqualTo("PASSWORD EXTRA");
    assertThat(field("deploy/web", "..readinessProbe")).isEmpty();
    assertThat(field("deploy/web", "..image")).endsWith("v2.1.0");
  }

  @Test
  void applyKeepsTheReplicasOfAnAutoscaler() {
    run("kubectl scale -n other deploy/api --replicas 4");

    run("sed s/100m/200m/ manifests/deployment-api_other.yaml | kubectl apply -f -");

    assertThat(field("-n other deploy/api", ".spec.replicas}{..cpu")).isEqualTo("4200m");
  }

  @Test
  void theOutputOfGetCanBeEditedAndApplied() {
    run(
        "kubectl get deploy,cm,svc,sts -o yaml | sed 's/256Mi/1Gi/; s/fast/slow/' | kubectl apply -f -");
    assertThat(field("deploy/web", "..limits.memory")).isEqualTo("1Gi");

    run(
        "kubectl create cm settings --from-literal=only=this --dry-run=client -o json | kubectl replace -f -");
    assertThat(field("cm/settings", ".data")).isEqualTo("{\"only\":\"this\"}");
  }

  @Test
  void anInvalidManifestIsReportedWithItsLineAndTheOthersAreApplied() {
    String output =
        fail(
            """
            cat > all.yaml <<END; kubectl apply -f all.yaml
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            ---
            kind: List
            items:
              - { apiVersion: v1, kind: ConfigMap, metadata: { name: good } }
              - apiVersion: v1
                kind: ConfigMap
                metadata: { name: Bad }
              - { kind: ConfigMap, metadata: { name: old } }
            END""");

    assertThat(output)
        .contains(
            "all.yaml:2: kind: the kind Ingress is not simulated",
            "configmap/good created",
            "all.yaml:9: metadata.name: must be",
            "all.yaml:10: apiVersion: must be v1");
    assertThat(fail("printf 'a: 1\\n b: 2' | kubectl apply -f -")).startsWith("error: STDIN:2:");
    assertThat(
            fail(
                "sed 's/replicas: 2/replicas: \"2\"/' manifests/deployment-web.yaml | kubectl apply -f -"))
        .contains("got the text \"2\"");
    assertThat(fail("kubectl apply -n other -f manifests/secret-db.yaml"))
        .contains("does not match the namespace");
    assertThat(fail("seq 9000 > big; kubectl create cm big --from-file=big"))
        .contains("at most 32768 characters");
    assertThat(recorded()).hasSize(1);
  }

  @Test
  void textSurvivesTheRecordingAndItsReplay() throws IOException, UnreadableRecordingException {
    String text = "it's \"a\" && b; df -h\n\t\\n $HOME {0} \u00e9\uD83D\uDE00\u2028 #\n";
    String quoted = "'" + text.replace("'", "'\\''") + "'";
    run(
        "kubectl create cm text --from-literal=a="
            + quoted
            + " --dry-run=client -o yaml | kubectl apply -f -");
    run("kubectl set env deploy/web TEXT=" + quoted + "; kubectl rollout status deploy/web");
    run(
        "kubectl create job manual --from=cj/report; kubectl delete pdb web; kubectl drain kubernetes-0; kubectl rollout undo deploy/web");
    assertThat(field("cm/text", ".data.a")).isEqualTo(text);
    assertThat(session.type("kubectl exec deploy/web -- printenv TEXT").out())
        .isEqualTo(text + "\n");
    assertThat(run("kubectl delete cm text; " + recorded().get(0))).endsWith("done\n");
    assertThat(field("cm/text", ".data.a")).isEqualTo(text);
    session.run().advanceTo(session.run().endNanos());

    StringWriter file = new StringWriter();
    RecordingWriter writer = new RecordingWriter(file);
    writer.begin(
        new Recording(
            "test",
            "cluster.yaml",
            SCENARIO,
            1,
            session.run().commands(),
            OptionalLong.empty(),
            List.of(),
            Optional.empty(),
            TestScenarios.read(SCENARIO).model(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            List.of()));
    writer.end();
    Recording read = RecordingReader.read(new StringReader(file.toString()));
    Report replay =
        TestScenarios.simulate(1, SCENARIO, read.commands().toArray(TimedCommand[]::new));

    assertThat(read.commands()).isEqualTo(session.run().commands());
    assertThat(replay.traceHash()).isEqualTo(session.run().report().traceHash());
  }

  @Test
  void theObjectsOfACallAndTheEditedManifestsAreLimited() {
    run(
        "seq 501 | sed 's/.*/--- {apiVersion: v1, kind: ConfigMap, metadata: {name: c&}}/' > all.yaml");
    run("seq 100000 > manifests/secret-db.yaml");

    assertThat(fail("kubectl apply -f all.yaml")).contains("limited to 500 objects per call");
    assertThat(fail("seq 100000 > manifests/configmap-settings.yaml"))
        .contains("1 MB of edited manifests");
    assertThat(recorded()).isEmpty();
  }
}
