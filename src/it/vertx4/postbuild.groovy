assert new File(basedir, 'build.log').text.contains('result: Vert.x 4.5.27, configuration loaded')
