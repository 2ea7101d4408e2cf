// Starts run.mjs for the scripts of the top-level package.json. Every Node can read this file, so that an old one says which is
// needed instead of failing at a later one.
'use strict';

var version = process.versions.node.split('.').map(Number);
if (version[0] > 20 || (version[0] === 20 && version[1] >= 19)) {
  void import('./run.mjs');
} else {
  console.error('synod: Node ' + process.versions.node + ' is too old; install Node 20.19 or newer');
  process.exitCode = 2;
}
