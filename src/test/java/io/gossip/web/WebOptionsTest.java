package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebOptionsTest {
  @Test
  void jsonHoldsEveryOption() {
    WebOptions options =
        new WebOptions()
            .setHost("::1")
            .setPort(1)
            .setAddress("a")
            .setActions("off")
            .setReading("login")
            .setUsers("u")
            .setTrustedProxies(List.of("10.0.0.0/8"))
            .setUserHeader("X-User")
            .setAllowedHosts(List.of("gossip.example"))
            .setEventsKept(2)
            .setMaxStreams(3)
            .setTlsCertificate("c")
            .setTlsKey("k")
            .setTlsPasswordFile("p")
            .setTlsClientAuthorities("t");
    JsonObject json = options.toJson();
    assertEquals(15, json.size());
    assertEquals(json, new WebOptions(json).toJson());
    assertEquals(json, new WebOptions(options).toJson());
  }

  @Test
  void nothingSaidMeansTheDefaults() {
    assertEquals(new WebOptions().toJson(), new WebOptions(new JsonObject()).toJson());
    assertEquals("127.0.0.1", new WebOptions().getHost());
    assertEquals("token", new WebOptions().getActions());
    assertEquals("token", new WebOptions().getReading());
  }

  @Test
  void aWrongValueIsNamedWithItsRule() {
    assertRefused("port must be between 0 and 65535, was 70000", "{\"port\":70000}");
    assertRefused("actions must be one of token, on, off, was all", "{\"actions\":\"all\"}");
    assertRefused(
        "actions must be one of token, on, off, was loopback. Remove the option: commands on this host find the owner token. Scripts must send that token, or an API token from gossip token",
        "{\"actions\":\"Loopback\"}");
    assertRefused("host must not be empty, was ", "{\"host\":\"\"}");
    assertRefused("users must not be empty, was ", "{\"users\":\"\"}");
    assertRefused("reading must be one of open, token, login, was no", "{\"reading\":\"no\"}");
    assertRefused(
        "trustedProxies must contain only IP addresses or networks such as 10.0.0.0/8, was proxy.example",
        "{\"trustedProxies\":[\"proxy.example\"]}");
    assertRefused(
        "trustedProxies must contain only IP addresses or networks such as 10.0.0.0/8, was 10.0.0.0/33",
        "{\"trustedProxies\":[\"10.0.0.0/33\"]}");
    assertRefused(
        "userHeader must be a header name of letters, digits and hyphens, was X User:",
        "{\"userHeader\":\"X User:\"}");
    assertRefused(
        "allowedHosts must contain only host names without a port, was https://a.example",
        "{\"allowedHosts\":[\"https://a.example\"]}");
    assertRefused("prot is not a known option; did you mean port?", "{\"prot\":1}");
    assertRefused(
        "port must be a whole number up to 2147483647, was the string \"x\"", "{\"port\":\"x\"}");
    assertRefused("eventsKept must be between 1 and 100000, was 0", "{\"eventsKept\":0}");
  }

  private static void assertRefused(String message, String json) {
    Exception refused =
        assertThrows(IllegalArgumentException.class, () -> new WebOptions(new JsonObject(json)));
    assertEquals(message, refused.getMessage());
  }
}
