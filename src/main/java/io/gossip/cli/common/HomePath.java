package io.gossip.cli.common;

import io.gossip.config.SettingText;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;

/** Expands {@code ~/} in an option before it becomes a path, which on Windows changes the slash. */
public final class HomePath implements ITypeConverter<Path> {
  @Override
  public Path convert(String text) {
    return SettingText.file(text);
  }
}
