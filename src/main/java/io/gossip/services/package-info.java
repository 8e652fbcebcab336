/** What keyed services, singletons and jobs have in common. This package is internal. */
@NullMarked
package io.gossip.services;

import org.jspecify.annotations.NullMarked;
