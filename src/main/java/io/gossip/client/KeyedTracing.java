package io.gossip.client;

import io.gossip.services.keyed.Task;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.spi.context.storage.AccessMode;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Carries the caller's context and trace through a keyed request, as the event bus does. A span has
 * the name of the service; keys may be personal data and are left out.
 */
@NullMarked
final class KeyedTracing {
  private static final TagExtractor<String> TAGS =
      new TagExtractor<>() {
        @Override
        public int len(String service) {
          return 2;
        }

        @Override
        public String name(String service, int index) {
          return index == 0 ? "rpc.system" : "rpc.service";
        }

        @Override
        public String value(String service, int index) {
          return index == 0 ? "vertx-gossip" : service;
        }
      };

  private KeyedTracing() {}

  /** Returns a promise whose listeners run on this context. */
  static <T> Promise<T> promise(Context context) {
    return ((ContextInternal) context).promise();
  }

  /** Returns a context with the same threading and its own local data, which names the task. */
  static Context forTask(Context context, Task task) {
    ContextInternal own = ((ContextInternal) context).duplicate();
    own.getLocal(ContextInternal.LOCAL_MAP, AccessMode.CONCURRENT, () -> new ConcurrentHashMap<>(2))
        .put(Task.class, task);
    return own;
  }

  /** Returns the task whose function runs on this context, if any. */
  static @Nullable Task taskOf(Context context) {
    Map<Object, Object> locals = ((ContextInternal) context).getLocal(ContextInternal.LOCAL_MAP);
    return locals == null ? null : (Task) locals.get(Task.class);
  }

  /** Starts a client span, adds its headers, and returns the action that ends it. */
  static Consumer<@Nullable Throwable> sending(
      Context context, String service, TracingPolicy policy, MultiMap headers) {
    VertxTracer<Object, Object> tracer = tracer(context);
    if (tracer == null) {
      return failure -> {};
    }
    Object span =
        tracer.sendRequest(context, SpanKind.RPC, policy, service, service, headers::set, TAGS);
    return failure -> tracer.receiveResponse(context, null, span, failure, TagExtractor.empty());
  }

  /** Starts a server span if the sender has a trace, and returns the action that ends it. */
  static Consumer<@Nullable Throwable> receiving(
      Context context, String service, MultiMap headers) {
    VertxTracer<Object, Object> tracer = tracer(context);
    if (tracer == null) {
      return failure -> {};
    }
    Object span =
        tracer.receiveRequest(
            context, SpanKind.RPC, TracingPolicy.PROPAGATE, service, service, headers, TAGS);
    return failure -> tracer.sendResponse(context, null, span, failure, TagExtractor.empty());
  }

  @SuppressWarnings("unchecked") // A span is only passed back to the tracer that created it.
  private static @Nullable VertxTracer<Object, Object> tracer(Context context) {
    return (VertxTracer<Object, Object>) ((ContextInternal) context).tracer();
  }
}
