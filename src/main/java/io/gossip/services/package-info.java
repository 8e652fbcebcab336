/**
 * What keyed services, singletons and jobs have in common. They reach their member only through
 * {@link ServiceHost}. This package is internal.
 */
@NullMarked
package io.gossip.services;

import org.jspecify.annotations.NullMarked;
