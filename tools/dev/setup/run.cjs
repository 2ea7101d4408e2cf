// Starts run.mjs. Every version of Node can parse this file, so an old one gets a clear message instead of a syntax error.
'use strict';

var version = process.versions.node.split('.').map(Number);
if (version[0] > 26 || (version[0] === 26 && version[1] >= 1)) {
  void import('./run.mjs');
} else {
  console.error('synod: Node ' + process.versions.node + ' is too old; install Node 26.1 or newer');
  process.exitCode = 2;
}
