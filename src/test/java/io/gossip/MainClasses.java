package io.gossip;

import io.gossip.member.Member;
import java.io.File;
import java.net.URL;

/** Locates the library's classes and their sources. */
public final class MainClasses {
  public static final URL LOCATION =
      Member.class.getProtectionDomain().getCodeSource().getLocation();

  private MainClasses() {}

  /** The name of the top-level class, without "io.gossip.". */
  static String nameOf(String className) {
    return className.replaceAll("^io\\.gossip\\.|\\$.*", "");
  }

  static File sourceOf(String className) {
    return new File("src/main/java/io/gossip", nameOf(className).replace('.', '/') + ".java");
  }
}
