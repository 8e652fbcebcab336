package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.bus.SampleMembers;
import io.gossip.member.HostAndPort;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class NetworkRuleTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final int FOUR_LINES = 4 * 80;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private static GossipOptions options(String fields) {
    return new GossipOptions(new JsonObject("{" + fields.replace('`', '"') + "}")).setPort(0);
  }

  private GossipNode node(GossipOptions options) {
    return LoopbackPeers.node(vertx, options, event -> {});
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          `host`: `0.0.0.0`                          | The host 0.0.0.0
          `host`: `::`                               | The host ::
          `host`: `192.0.2.1`                        | The host 192.0.2.1
          `host`: `laptop`                           | The host laptop
          `advertiseHost`: `192.0.2.1`               | The advertised host 192.0.2.1
          `seeds`: [`127.0.0.1`, `a/192.0.2.1:7946`] | The seed 192.0.2.1
          `seeds`: [`localhost.example`]             | The seed localhost.example
          `seeds`: [`127.0.0.1.example`]             | The seed 127.0.0.1.example
          `seeds`: [`[2001:db8::1]:7946`]            | The seed 2001:db8::1
          """)
  void anAddressBeyondLoopbackNeedsAKeyOrNone(String fields, String subject) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node(options(fields)))
        .withMessageStartingWith(subject + " is not a loopback address")
        .withMessageContainingAll("encrypt", "gossip keygen", "none")
        .satisfies(refusal -> assertThat(refusal.getMessage()).hasSizeLessThan(FOUR_LINES));

    assertThatCode(
            () -> {
              node(options(fields).setEncrypt(KEY));
              node(options(fields).setEncrypt("none"));
              node(options(fields).setKeyring("keyring"));
            })
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "`host`: `localhost`, `seeds`: [`LOCALHOST:1`, `a/127.0.0.2`]",
        "`host`: `::1`, `advertiseHost`: `::1`, `seeds`: [`[::1]:1`]"
      })
  void loopbackNeedsNoSetting(String fields) {
    assertThatCode(() -> node(options(fields))).doesNotThrowAnyException();
  }

  @Test
  void aRefusalDoesNotShowAKeyThatWasGivenAsASeed() {
    String key = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3";

    assertThatIllegalArgumentException()
        .isThrownBy(() -> node(new GossipOptions().setSeeds(List.of(key))))
        .withMessageContaining("is not a loopback address")
        .withMessageNotContaining(key);
  }

  @Test
  void theDefaultHostFollowsTheKeyThroughCopiesAndJson() {
    JsonObject json = new GossipOptions(new GossipOptions()).toJson();

    assertThat(new GossipOptions(json).getHost()).isEqualTo("127.0.0.1");
    assertThat(new GossipOptions(json).setEncrypt(KEY).getHost()).isEqualTo("0.0.0.0");
    assertThat(new GossipOptions(json).setKeyring("keyring").getHost()).isEqualTo("0.0.0.0");
    assertThat(new GossipOptions(options("`encrypt`: `none`").toJson()).getHost())
        .isEqualTo("0.0.0.0");
  }

  /** Templates write {@code None} or {@code null} for a value that is missing. */
  @ParameterizedTest
  @ValueSource(strings = {"", " ", "None", "null", "off", "false"})
  void noOtherValueDisablesEncryption(String value) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new GossipOptions().setEncrypt(value))
        .withMessageStartingWith("encrypt must be 16, 24 or 32 bytes in base64, or none");
  }

  @Test
  void noneContradictsAKeyring() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node(options("`encrypt`: `none`, `keyring`: `keyring`")))
        .withMessageStartingWith("encrypt must not be none if keyring is set");
  }

  @Test
  void aPeerWithDefaultOptionsListensOnLoopback() throws Exception {
    GossipNode node = node(options(""));
    await(node.start());

    assertThat(node.address().host()).isEqualTo("127.0.0.1");
  }

  @Test
  void theLogExplainsLoopbackOnlyIfNobodyHasChosenIt() {
    assertThat(NetworkRule.notice(options("")).orElseThrow()).contains("gossip keygen", "none");
    assertThat(NetworkRule.notice(options("`host`: `127.0.0.1`"))).isEmpty();
    assertThat(NetworkRule.notice(options("`encrypt`: `none`"))).isEmpty();
  }

  @Test
  void aPeerWithoutAKeyJoinsOneWithNoneOnLoopbackButNoOtherHost() throws Exception {
    GossipNode plain = node(options("`name`: `a`, `host`: `127.0.0.1`, `encrypt`: `none`"));
    GossipNode keyless = node(options("`name`: `b`"));
    await(plain.start());
    await(keyless.start());

    assertThat(await(keyless.join(new HostAndPort("127.0.0.1", plain.actualPort())))).isEmpty();
    assertThat(await(keyless.join(new HostAndPort("other.invalid", 7946))))
        .startsWith("The address other.invalid is not a loopback address");
  }

  @ParameterizedTest
  @EnumSource
  void aStoredMemberOnAnotherHostFailsTheStart(MemberState state) {
    Remembered stored = new Remembered("a", 2, List.of(SampleMembers.plain("b", state, 1)));

    assertThatThrownBy(() -> await(node(options("")).start(stored)))
        .hasMessageStartingWith("The stored member at 10.0.0.1 is not a loopback address")
        .hasMessageContainingAll("gossip keygen", "none", "new store")
        .satisfies(refusal -> assertThat(refusal.getMessage()).hasSizeLessThan(FOUR_LINES));
  }
}
