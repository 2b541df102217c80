package dev.skew.setup.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.project.ProjectPagers;
import dev.skew.rehearse.scenario.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProjectPagersTest {
  private static final String ROUTING = "receivers: [{ name: chat }]\n";

  @Test
  void theUploadedRoutingOfAProjectGetsItsPagers() {
    assertThat(marked("{ routing: ../shop/am.yml, pagers: [chat] }"))
        .containsExactly("shop/am.yml");
    assertThat(marked("pagers: chat")).containsExactly("skew/alertmanager.yml");
  }

  @Test
  void itsMonitoringGetsThoseThatAFileDefines() {
    String manifest = "{ routing: copy.yml, monitoring: [../shop], pagers: [%s] }";

    assertThat(marked(manifest.formatted("team/chat"))).containsExactly("shop/am.yml");
    assertThat(marked(manifest.formatted("mail"))).isEmpty();
  }

  @Test
  void anInvalidProjectIsIgnored() {
    assertThat(marked("{ pagers: [chat], rule: x }")).isEmpty();
  }

  private static List<String> marked(String manifest) {
    List<SourceText> uploads =
        List.of(
            new SourceText("skew/skew-project.yaml", manifest),
            new SourceText("skew/alertmanager.yml", ROUTING),
            new SourceText("shop/am.yml", ROUTING),
            new SourceText("shop-2/alertmanager.yml", ROUTING));
    return ProjectPagers.addToUploads(RepositoryFile.uploaded(uploads)).stream()
        .filter(each -> each.content().get().contains("# skew pager"))
        .map(RepositoryFile::name)
        .toList();
  }
}
