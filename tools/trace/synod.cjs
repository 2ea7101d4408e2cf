#!/usr/bin/env node
// The `synod` launcher. Every version of Node can parse this file, so users of an old version see the required version instead of a syntax error.
'use strict';

var version = process.versions.node.split('.').map(Number);
// Both claim to be a recent Node, but under them a command prints nothing or hangs.
var runtime = process.versions.bun ? 'Bun' : process.versions.deno ? 'Deno' : undefined;
if (runtime) {
  console.error('synod: ' + runtime + ' is not supported; run the command with Node 26.1 or newer');
  process.exitCode = 2;
} else if (version[0] > 26 || (version[0] === 26 && version[1] >= 1)) {
  var hasFinished = false;
  void require('./dist/bundle/main.cjs').then(function () {
    return (hasFinished = true);
  });
  // Node detects an unsettled top-level `await` only in the entry module. If an imported module has one, Node exits with code 0.
  process.once('beforeExit', function () {
    if (hasFinished) return;
    console.error('synod: internal error: the command exited without a result');
    process.exitCode = 2;
  });
} else {
  console.error('synod: Node ' + process.versions.node + ' is too old; install Node 26.1 or newer');
  process.exitCode = 2;
}
