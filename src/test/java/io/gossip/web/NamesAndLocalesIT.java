package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Unusual names, tags and browser locales are displayed legibly and copied unchanged. */
class NamesAndLocalesIT extends NineOnThePage {
  private static final String LONG = "ip-10-0-4-2.eu-central-1.compute.internal.example.org";

  /** Names whose last letter is covered or cut off. */
  private static final String WITHOUT_END =
      """
      names => [...document.querySelectorAll(names)].filter(name => {
        const texts = document.createTreeWalker(name, NodeFilter.SHOW_TEXT);
        while (texts.nextNode());
        const last = document.createRange();
        last.setStart(texts.currentNode, texts.currentNode.length - 1);
        last.setEnd(texts.currentNode, texts.currentNode.length);
        const { x, y, width, height } = last.getBoundingClientRect();
        return !name.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      }).map(name => name.textContent)\
      """;

  @Test
  void theDistinguishingEndOfANameIsAlwaysVisible() {
    for (int i = 1; i <= 3; i++) {
      comes(FakePeer.member("web-frontend-eu-west-" + i, 20 + i, MemberState.ALIVE, 60));
    }
    comes(FakePeer.member("数据中心上海一号服务器节点甲", 30, MemberState.ALIVE, 60));
    JsonObject nothing =
        new JsonObject().put("peers", new JsonObject()).put("entries", new JsonArray());
    peer.answers("state-list", nothing);
    peer.distances((a, b) -> 2);
    Map<String, String> pages =
        Map.of(
            "?page=members&sort=name&dir=desc", "tr.row .is-name .id",
            "?page=members&view=tiles", ".tile .id",
            "?page=latency", ".matrix thead .id",
            "?page=views", ".matrix thead .id");
    look.page.setViewportSize(360, 1600);
    pages.forEach(
        (address, names) -> {
          assertThat(look.at(address).find(names)).hasCount(13);
          look.page.evaluate("document.querySelector('.matrix')?.parentElement.scrollTo(0, 0)");
          assertEquals(List.of(), seenInPart(names), address);
        });
  }

  /**
   * Returns the names whose end is hidden. Each is first scrolled into view, as a matrix requires.
   */
  private List<?> seenInPart(String names) {
    return (List<?>)
        look.page.evaluate(
            "names => { const test = "
                + WITHOUT_END
                + "; return [...document.querySelectorAll(names)].flatMap((name, i) => {"
                + " name.scrollIntoView({ block: 'center', inline: 'center' });"
                + " name.id = `name-${i}`; return test(`#name-${i}`); }); }",
            names);
  }

  @Test
  void podsWithDefaultNamesShowTheirRandomPart() {
    for (int i = 0; i < 4; i++) {
      String pod = List.of("x2x9k", "x2tqp", "b7wzn", "r5hdc").get(i);
      comes(
          FakePeer.member(
              "checkout-service-7d9f8b6c54-" + pod + "-vertx-7946", 20 + i, MemberState.ALIVE, 60));
    }
    peer.distances((a, b) -> 2);
    String showsPod =
        """
        name => {
          const part = [...name.children].find(each => each.textContent.includes("-v"));
          const end = part.textContent.indexOf("-v");
          const pod = document.createRange();
          pod.setStart(part.firstChild, end - 5);
          pod.setEnd(part.firstChild, end);
          const inner = pod.getBoundingClientRect();
          return [part, name, name.closest("li, th") ?? name].map(each => each.getBoundingClientRect())
            .every(box => inner.right <= box.right + 3 && inner.top >= box.top - 3);
        }
        """;
    for (String page : List.of("overview", "members", "members&view=tiles", "latency", "events")) {
      Locator names = look.at("?page=" + page).find("main .id[title^=checkout]");
      assertThat(names.nth(3)).isAttached();
      look.shots("pods-" + page.replaceAll(".*=", ""));
      for (int width : List.of(360, 1280)) {
        look.page.setViewportSize(width, 1600);
        assertEquals(true, names.evaluateAll("all => all.every(" + showsPod + ")"), page + width);
      }
      assertEquals(
          names.first().getAttribute("title"),
          names
              .first()
              .evaluate(
                  "name => { getSelection().selectAllChildren(name); return `${getSelection()}`; }"));
    }
  }

  @Test
  void linesDoNotBreakInsideNamesOrDurations() {
    peer.happens(
        MemberEventType.FAILED,
        FakePeer.changed(peer.known("api-5"), MemberState.DEAD),
        "declared failed by api-2: suspected by store-3 for 4.0 s, confirmed by api-4, api-7");
    String brokenAtAnyWidth =
        """
        element => {
          const broken = new Set();
          for (let width = 120; width < 400; width += 4) {
            element.style.width = `${width}px`;
            const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
            while (texts.nextNode()) {
              for (const match of texts.currentNode.data.matchAll(/\\w+-\\d|4.0 s/g)) {
                const range = document.createRange();
                range.setStart(texts.currentNode, match.index);
                range.setEnd(texts.currentNode, match.index + match[0].length);
                if (range.getClientRects().length > 1) broken.add(match[0]);
              }
            }
          }
          return [...broken];
        }
        """;
    for (String page : List.of("", "?page=events", "?member=api-5")) {
      assertEquals(
          List.of(), look.at(page).find(".event .what", "4.0 s").evaluate(brokenAtAnyWidth), page);
    }
  }

  @Test
  void aLongNameIsCopiedInOneLine() {
    comes(FakePeer.member(LONG, 20, MemberState.ALIVE, 60));
    look.page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    look.at("?page=members");
    look.find("tr.row[data-member='" + LONG + "'] .name")
        .evaluate("name => getSelection().selectAllChildren(name)");
    look.page.keyboard().press("Control+C");
    assertEquals(LONG, look.page.evaluate("navigator.clipboard.readText()"));
  }

  @Test
  void aLongNameIsSelectedInOneLine() {
    comes(FakePeer.member(LONG, 20, MemberState.ALIVE, 60));
    for (String page : List.of("", "?page=members&view=tiles", "?page=map", "?page=events")) {
      Object selected =
          look.at(page)
              .find("main .id[title='" + LONG + "']")
              .first()
              .evaluate(
                  "name => { getSelection().selectAllChildren(name); return `${getSelection()}`; }");
      assertEquals(LONG, selected, page);
    }
  }

  @Test
  void longTagsAndNamesStayWithinThePageAndItsDialogs() {
    Member known = FakePeer.member(LONG, 20, MemberState.DEAD, 60);
    Member member =
        new Member(
            known.name(),
            known.address(),
            known.state(),
            known.incarnation(),
            Map.of("zone", "x".repeat(120)),
            known.since(),
            false,
            known.dialect(),
            known.details());
    peer.happens(MemberEventType.FAILED, member, "");
    look.page.setViewportSize(360, 740);
    look.at("?page=map");
    assertThat(look.find(".zone")).hasCount(4);
    assertEquals(360, look.page.evaluate("document.documentElement.scrollWidth"));
    look.asOwner();
    look.at("?member=" + LONG);
    look.find(".member-actions button", "Mark as left").click();
    look.find("dialog .go").click();
    assertThat(look.find("dialog .go")).hasText("Mark " + LONG + " as left");
    assertEquals(
        true,
        look.page.evaluate(
            "document.querySelector('dialog .go').getBoundingClientRect().left"
                + " > document.querySelector('dialog article').getBoundingClientRect().left"));
  }

  @Test
  void numbersAndTimesIgnoreTheBrowsersLocale() {
    peer.happens(MemberEventType.UPDATE, peer.known("api-5"), "");
    try (Page page = chromium.browser().newPage(new Browser.NewPageOptions().setLocale("ar-EG"))) {
      Dashboard.keep(page.context(), site.token());
      page.navigate(site.verticle.url() + "/?page=history");
      assertThat(page.locator("h1")).hasText("9 members");
      assertThat(page.locator(".history .when").last())
          .hasText(Pattern.compile("\\d\\d:\\d\\d:\\d\\d$"));
    }
  }

  @Test
  void linksAreCopiedWithoutTlsToo() {
    look.page.addInitScript("Object.defineProperty(navigator, 'clipboard', { value: undefined })");
    look.at("?page=history");
    look.find(".history button", "Copy link").click();
    assertThat(look.find(".history button", "Copied")).isFocused();
    look.find(".pages a", "Members").click();
    look.find(".search").focus();
    look.page.keyboard().press("Control+V");
    assertThat(look.find(".search"))
        .hasValue(Pattern.compile("/\\?page=history&from=\\d+&until=\\d+$"));
  }

  private void comes(Member member) {
    peer.happens(MemberEventType.JOIN, member, "");
  }
}
