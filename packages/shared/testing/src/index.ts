export { settled, slowElections } from './cluster.js';
export { temporaryDir, writeFiles } from './files.js';
export { markdownTable, withGeneratedText } from './generated-text.js';
export { freeAddress, freePorts } from './ports.js';
export { type ProcessOptions, startProcess, type TestProcess } from './process.js';
export { type Scope, suiteScope } from './scope.js';
