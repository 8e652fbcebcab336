/**
 * Cluster membership for Vert.x applications. On the module path, {@code requires io.gossip}
 * provides the peer, its store and the dashboard. Each integration also needs the module that it
 * integrates with. This module is open because Vert.x instantiates verticles by name, and the store
 * loads its migration scripts as resources.
 */
open module io.gossip {
  requires transitive io.vertx.core;
  requires transitive org.slf4j;
  requires transitive static org.jspecify;
  requires io.netty.buffer;
  requires io.netty.codec.http;
  requires io.netty.common;
  requires io.netty.resolver;
  requires io.netty.resolver.dns;
  requires io.netty.transport;
  requires java.management;

  // StorageVerticle
  requires io.vertx.sql.client;
  requires io.vertx.sql.client.jdbc;
  requires java.sql;
  requires org.xerial.sqlitejdbc;
  requires static tools.jackson.databind; // Flyway uses it if the application has it

  // WebVerticle
  requires io.vertx.auth.common;
  requires io.vertx.web;

  // io.gossip.integration
  requires io.vertx.config;
  requires static io.vertx.healthcheck;
  requires static io.vertx.sql.client.pg;
  requires static io.prometheus.metrics.model;
  requires static micrometer.core;
  requires static micrometer.registry.prometheus;
  requires static microraft;
  requires static vertx.service.discovery;

  // The build
  requires static io.vertx.codegen.api;

  exports io.gossip.app;
  exports io.gossip.bus;
  exports io.gossip.client;
  exports io.gossip.integration.cluster;
  exports io.gossip.integration.config;
  exports io.gossip.integration.discovery;
  exports io.gossip.integration.health;
  exports io.gossip.integration.metrics;
  exports io.gossip.integration.resolver;
  exports io.gossip.member;
  exports io.gossip.node;
  exports io.gossip.remote;
  exports io.gossip.storage;
  exports io.gossip.testing;
  exports io.gossip.web;

  uses io.vertx.core.spi.VertxServiceProvider;

  provides io.vertx.core.spi.VertxServiceProvider with
      io.gossip.integration.cluster.GossipServiceProvider;
  provides io.vertx.config.spi.ConfigStoreFactory with
      io.gossip.integration.config.internal.GossipConfigStoreFactory;

  // The relocated Flyway. A named module ignores service files; JarContentsIT compares the lists.
  uses vertxgossip.shaded.flyway.core.extensibility.Plugin;

  provides vertxgossip.shaded.flyway.core.extensibility.Plugin with
      vertxgossip.shaded.flyway.core.internal.database.h2.H2DatabaseType,
      vertxgossip.shaded.flyway.core.internal.database.sqlite.SQLiteDatabaseType,
      vertxgossip.shaded.flyway.core.internal.database.base.TestContainersDatabaseType,
      vertxgossip.shaded.flyway.core.internal.schemahistory.BaseAppliedMigration,
      vertxgossip.shaded.flyway.core.internal.resource.CoreResourceTypeProvider,
      vertxgossip.shaded.flyway.core.internal.configuration.resolvers.EnvironmentVariableResolver,
      vertxgossip.shaded.flyway.core.internal.configuration.resolvers.EnvironmentProvisionerNone,
      vertxgossip.shaded.flyway.core.internal.configuration.resolvers.PlaceholderPropertyResolver,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.CheckCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.UndoCommandExtensionStub,
      vertxgossip.shaded.flyway.core.api.migration.baseline.BaselineAppliedMigration,
      vertxgossip.shaded.flyway.core.api.migration.baseline.BaselineMigrationConfigurationExtension,
      vertxgossip.shaded.flyway.core.api.migration.baseline.BaselineMigrationResolver,
      vertxgossip.shaded.flyway.core.api.migration.baseline.BaselineResourceTypeProvider,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.LicensingConfigurationExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.AuthCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.DeployCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.InitCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.DiffCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.ModelCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.DiffTextCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.GenerateCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.PrepareCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.RiskMetadataCommandExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.PATTokenConfigurationExtensionStub,
      vertxgossip
          .shaded
          .flyway
          .core
          .internal
          .proprietaryStubs
          .OfflinePermitConfigurationExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.CherryPickConfigurationExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.CherryPickSupportStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.DryRunSupportStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.AwsSecretsManagerSupportStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.DryRunConfigurationExtensionStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.LicenseSupportStub,
      vertxgossip.shaded.flyway.core.internal.scanner.classpath.ClasspathLocationHandlerImpl,
      vertxgossip.shaded.flyway.core.internal.scanner.filesystem.FilesystemLocationHandler,
      vertxgossip.shaded.flyway.core.internal.NullFlywayTelemetryManager,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.ShouldExecuteEvaluatorStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.ErrorOverrideInitializerStub,
      vertxgossip.shaded.flyway.core.internal.proprietaryStubs.ErrorOverridesSupportStub;
}
