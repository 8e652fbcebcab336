def results = new File(basedir, 'build.log').readLines().findAll { it.startsWith('result: ') }
assert results == [
  'result: application tables [], stored peer spring',
  'result: application tables [ORDERS, flyway_schema_history], stored peer spring'
]
