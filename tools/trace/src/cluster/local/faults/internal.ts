/**
 * Internal API. The parts of `synod cluster` on which the fault trials in tools/selfcheck build.
 *
 * @packageDocumentation
 */

export { changeMembers, waitUntilJoined } from '../../member/change.js';
export { freePorts } from '../ports.js';
export { type Child, startProcess } from '../processes.js';
export { withCheckedMembers } from './check-members.js';
export {
  type Call,
  type Caller,
  checkHistories,
  createHistory,
  type History,
  writeOnceRegister,
} from './history.js';
export { createMembers, type Members, type MembersOptions } from './members.js';
export { kill, maxFaultMs, pause } from './nemesis.js';
export { pickRandom, type Random } from './random.js';
export {
  countFault,
  createFindings,
  type FaultTestOptions,
  type FaultTestResult,
  type Findings,
  formatReport,
  hasPassed,
} from './report.js';
export { type FaultTestFlags, runFaultTest } from './run.js';
export { ensureEmptyDirectory, eventually, type Processes, superviseProcesses } from './supervisor.js';
