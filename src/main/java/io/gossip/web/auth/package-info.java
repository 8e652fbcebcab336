/** Login, users, roles, request guards and the audit log. Internal; not exported. */
package io.gossip.web.auth;
