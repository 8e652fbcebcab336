// Every run completed, and the second used the module path.
def log = new File(basedir, 'build.log').text
assert log.contains('packed as classes: all answer, module null')
assert log.contains('packed as module: all answer, module io.gossip')
assert log.contains('packed as shaded jar: all answer, module null')
assert log.contains('packed as nested jars: all answer, module null')
