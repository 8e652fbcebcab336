package io.gossip.web;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import io.gossip.interop.InstalledProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The installed browser. Tests never download one; they are skipped if there is none. */
public final class SystemChromium implements AutoCloseable {
  private final Playwright playwright;
  private final Browser browser;

  public SystemChromium() {
    Path program =
        InstalledProgram.require(
            "CHROMIUM", "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(program)
                    .setArgs(
                        List.of(
                            "--no-sandbox",
                            "--disable-gpu",
                            "--disable-background-networking",
                            "--disable-component-update",
                            "--disable-sync")));
  }

  public Browser browser() {
    return browser;
  }

  @Override
  public void close() {
    browser.close();
    playwright.close();
  }
}
