/**
 * HTTP building blocks that know nothing about the peer: error responses, request and response
 * bodies, compression, security headers and client addresses. Internal; not exported.
 */
package io.gossip.web.http;
