// Every run completed, on both versions of Vert.x, and the second of each used the module path.
def results = new File(basedir, 'build.log').readLines().findAll { it.startsWith('packed as ') }
assert results == [latestVertx, oldestBom].collectMany { vertx ->
  ['classes': null, 'module': 'io.gossip', 'shaded jar': null, 'nested jars': null].collect { packaging, module ->
    "packed as $packaging: all answer, module $module, Vert.x $vertx".toString()
  }
}
