/**
 * Internal API. The parts of the command line that the tools in the workspace use.
 *
 * @packageDocumentation
 */

export { bundledChecklist, graphOnlyPolicy } from './checker/open/bundled-checklist.js';
export { compareTranscriptions, displayPath } from './checker/open/compare-transcriptions.js';
export { certifyWithTlc, committedExport } from './checker/open/tlc-export.js';
export { keepArrayMethodsOutOfLine, raiseOptimisationThreshold } from './checker/optimisation-threshold.js';
export { rootCommand } from './command-line.js';
export { program } from './program.js';
export { reportFailure } from './report-failure.js';
export { handleOutputErrors } from './run.js';
export {
  type CommandDefinition,
  defineCheckingCommand,
  defineCommand,
  parsePositiveInteger,
} from './terminal/define-command.js';
export { type Colours, colours, wrapToTerminal } from './terminal/display.js';
export { printResult, resultJson } from './terminal/json-result.js';
export { type Progress, terminalProgress } from './terminal/progress.js';
export { plainList, plainTable } from './terminal/table.js';
