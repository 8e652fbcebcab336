package io.gossip.integration.resolver;

import io.vertx.core.net.Address;

/**
 * A service name for use with {@code RequestOptions.setServer}. Also set a host and port on the
 * request, which determine its {@code Host} header. Without them, Vert.x 5.2 sends no such header
 * and servers respond with 400.
 *
 * @param name the service name without the prefix: {@code api} for {@code service.api=8080}
 */
public record ServiceAddress(String name) implements Address {
  public ServiceAddress {
    if (name == null || name.isBlank()) {
      throw new IllegalArgumentException("name must not be empty, was " + name);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
