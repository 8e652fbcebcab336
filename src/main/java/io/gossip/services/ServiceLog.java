package io.gossip.services;

import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Where a service writes its log messages. */
@FunctionalInterface
public interface ServiceLog {
  void log(Level level, String message, @Nullable Throwable cause);
}
