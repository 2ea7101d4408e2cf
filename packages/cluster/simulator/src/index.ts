/**
 * Low-level API. Deterministic simulation of a cluster, with fault injection.
 *
 * @packageDocumentation
 */

export { type DriveLogOptions, type LogAdapter, type LogModel, logAdapter } from './adapters/log.js';
export type { MultiPaxosState } from './adapters/log-state.js';
export type { PaxosModel } from './adapters/model.js';
export { type DriveRolesOptions, type RolesAdapter, rolesAdapter } from './adapters/roles.js';
export { ScheduleError } from './errors.js';
export type { ClientRequest, LogChecker } from './log/checker.js';
export type { InFlightPacket, LogNetwork, Packet } from './log/network.js';
export type { LogNode } from './log/node.js';
export type {
  LogAnswers,
  LogEvent,
  LogMessageName,
  LogMove,
  LogRun,
  LogSchedule,
  LogSnapshot,
  LogViolation,
  MachineState,
} from './log/run.js';
export { type SimulateLogOptions, simulateLog } from './log/simulate.js';
export type { ReplicaTiming } from './log/timing.js';
// A world is a simulated cluster. A move is one step of it, such as a delivery or a crash; a schedule lists moves.
export { type LogWorld, type LogWorldOptions, openLogWorld, replayLog } from './log/world.js';
export type { PaxosNode } from './paxos/node.js';
export type { InFlight, MessageName, Move, Run, Schedule, SimulatedEvent, Violation } from './paxos/run.js';
export { outcomeOf, traceOf } from './paxos/run.js';
export { type SimulateOptions, simulate } from './paxos/simulate.js';
export { type MoveResult, openWorld, replay, type World, type WorldOptions } from './paxos/world.js';
export type { Cost } from './savings/cost.js';
// `savings` measures the cost of consensus with and without each Paxos optimisation.
export { type Saving, type SavingsOptions, savings } from './savings/optimisations.js';
export { logScheduleText, readLogSchedule } from './schedule/log.js';
export { readSchedule, scheduleText } from './schedule/paxos.js';
export type { Disk } from './simulation/disk.js';
export { allFaults, type Faults } from './simulation/fault-rates.js';
export type { Handshake } from './simulation/handshake.js';
export type { MachineMove, SimulatedNode } from './simulation/node.js';
export {
  type LogProtocol,
  type Protocol,
  productionLogProtocol,
  productionProtocol,
} from './simulation/protocols.js';
export { type ShrinkOptions, type ShrinkResult, shrinkLog, shrinkSchedule } from './simulation/shrink.js';
// A story is a narrated scenario.
export { logStories } from './stories/cases/new-leader.js';
export { stories } from './stories/catalog.js';
// `Answer` is an acceptor's promise (1b), and `Fact` is a narrated event.
export type { AcceptorPromise, StoryEvent, Vote } from './stories/event.js';
export {
  type LogStory,
  type LogStoryPart,
  type LogStoryState,
  narrateLogStory,
} from './stories/log-story.js';
export { type NarrateOptions, narrateSchedule } from './stories/narrator.js';
export { narrateStory } from './stories/render.js';
// The state that a story has reached, against which its assertions are checked.
export type { StoryState } from './stories/state.js';
export type { Part, Story } from './stories/story.js';
// A study program is a simple consensus algorithm, written for teaching, that is simulated to find its failures.
export { studyPrograms } from './study/programs.js';
export {
  findStudyFailure,
  replayStudy,
  type StudyFailure,
  type StudyFinding,
  type StudyRun,
} from './study/run.js';
// `Surroundings` is the context that a node can read during a step.
export type {
  StepContext,
  StudyCluster,
  StudyMove,
  StudyProgram,
  StudySystem,
  StudyWorld,
} from './study/world.js';
