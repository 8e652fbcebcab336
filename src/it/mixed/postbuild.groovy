// One run for each profile of invoker.properties.
def runs = new File(basedir, 'build.log').text.split('mixed: starting').tail()*.readLines()
def conflicts = [
  "vertx-jdbc-client $latestVertx does not work with vertx-sql-client $oldestVertx",
  null,
  "vertx-sql-client $latestVertx does not work with vertx-core $oldestVertx",
  null
]
assert runs.size() == conflicts.size()

[runs, conflicts].transpose().each { List<String> lines, conflict ->
  def logged = lines.findAll { it.contains(' io.gossip.') }
  def reports = logged.findAll { it.contains('Incompatible Vert.x modules') }
  def health = lines.find { it.startsWith('health: ') }
  def metric = lines.find { it.startsWith('gossip_cluster_findings{code="vertx-modules"') }

  // The log provider is present at run time, also under the BOM.
  assert logged.any { it.contains('Dashboard is listening') }
  assert lines.contains('ready: 200')
  if (conflict) {
    assert reports.size() == 1
    assert reports[0].contains(' ERROR ')
    [reports[0], health].each {
      assert it.contains(conflict)
      assert it.contains("io.vertx:vertx-dependencies:$latestVertx")
    }
    assert metric.contains('severity="warning"')
  } else {
    assert reports == []
    assert health.contains('"code":"alone"')
    assert metric == null
    assert lines.contains('orders: 200')
  }
}
return true
