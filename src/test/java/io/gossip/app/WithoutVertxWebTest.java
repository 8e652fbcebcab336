package io.gossip.app;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.ext.web.Router;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An application without a dashboard may exclude vertx-web, although methods name its types. */
class WithoutVertxWebTest {
  @Test
  void theEntryPointLoads() throws IOException {
    List<URL> kept = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!entry.contains("vertx-web")) {
        kept.add(Path.of(entry).toUri().toURL());
      }
    }

    try (var loader =
        new URLClassLoader(kept.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      assertThatThrownBy(() -> loader.loadClass(Router.class.getName()))
          .isInstanceOf(ClassNotFoundException.class);
      assertThatNoException().isThrownBy(() -> Class.forName(Gossip.class.getName(), true, loader));
    }
  }
}
