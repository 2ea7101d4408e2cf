// Used by the other packages of this repository. It changes without notice.

export { checkWithTlc } from './check-model.js';
export { tlcRunner } from './runner.js';
export { withScratch } from './scratch.js';
