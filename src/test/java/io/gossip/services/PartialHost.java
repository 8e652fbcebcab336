package io.gossip.services;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;

/** Makes a {@link ServiceHost} of an object that has only the methods which a test needs. */
public final class PartialHost {
  private PartialHost() {}

  public static ServiceHost of(Object methods) {
    Map<Method, Method> found = new HashMap<>();
    return (ServiceHost)
        Proxy.newProxyInstance(
            ServiceHost.class.getClassLoader(),
            new Class<?>[] {ServiceHost.class},
            (host, method, arguments) -> {
              if (method.isDefault()) {
                return InvocationHandler.invokeDefault(host, method, arguments);
              }
              Method own = found.get(method);
              if (own == null) {
                own =
                    methods
                        .getClass()
                        .getDeclaredMethod(method.getName(), method.getParameterTypes());
                own.setAccessible(true);
                found.put(method, own);
              }
              try {
                return own.invoke(methods, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
