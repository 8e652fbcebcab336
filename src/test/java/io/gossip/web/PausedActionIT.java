package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import io.gossip.NeedsPosix;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent that is paused receives an action, and performs it when it resumes. */
@Timeout(180)
@NeedsPosix("SIGSTOP")
class PausedActionIT extends InTheBrowser {
  @Test
  void theOutcomeIsUnknownUntilTheAgentResumes(@TempDir Path folder) throws Exception {
    try (DefaultMember agent = new DefaultMember(folder)) {
      agent.start(DefaultMember.Entry.AGENT);
      try (Dashboard look = new Dashboard(chromium, "http://127.0.0.1:" + agent.port)) {
        look.page.navigate(agent.link());
        look.find(".actions-button").click();
        look.find(".actions .do", "Announce maintenance").click();
        look.find("dialog button", "Continue").click();
        agent.signal("STOP");
        look.find("dialog button", "Start maintenance").click();
        assertThat(look.find("dialog")).containsText("the outcome is unknown");
        agent.signal("CONT");
        assertThat(look.find("dialog .outcome")).hasText("Done");
      }
    }
  }
}
