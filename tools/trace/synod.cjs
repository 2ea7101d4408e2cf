#!/usr/bin/env node
// The command `synod`. Every Node can read this file, so that an old one says which is needed instead of failing at a later one.
'use strict';

var version = process.versions.node.split('.').map(Number);
if (version[0] > 20 || (version[0] === 20 && version[1] >= 19)) {
  var ended = false;
  void import('./dist/bundle/main.js').then(function () {
    return (ended = true);
  });
  // Node sees an `await` that nothing ends in the file that it was started with, and not here: that must not look like success.
  process.once('beforeExit', function () {
    if (ended) return;
    console.error('synod: the command ended without an answer, which is a defect of this program');
    process.exitCode = 2;
  });
} else {
  console.error('synod: Node ' + process.versions.node + ' is too old; install Node 20.19 or newer');
  process.exitCode = 2;
}
