export type { DrivenRoles, PaxosModel } from './driven/driven-roles.js';
export { type DriveLogOptions, type LogAdapter, type LogModel, logAdapter } from './driven/log-adapter.js';
export {
  type DriveRolesOptions,
  type PaxosParameters,
  type RolesAdapter,
  rolesAdapter,
} from './driven/roles-adapter.js';
export type {
  LogAnswers,
  LogEvent,
  LogMessageName,
  LogMove,
  LogRun,
  LogSchedule,
  LogViolation,
} from './log/log-run.js';
export { type LogWorld, type LogWorldOptions, openLogWorld, replayLog } from './log/log-world.js';
export { type SimulateLogOptions, simulateLog } from './log/simulate-log.js';
export type {
  Clock,
  InFlight,
  MessageName,
  Move,
  Run,
  Schedule,
  SimulatedEvent,
  Violation,
} from './paxos/paxos-run.js';
export { outcomeOf, traceOf } from './paxos/paxos-run.js';
export {
  type MoveResult as Happened,
  type NodeView,
  openWorld,
  replay,
  type World,
  type WorldOptions,
} from './paxos/paxos-world.js';
export { type SimulateOptions, simulate } from './paxos/simulate-paxos.js';
export { type Saving, type SavingsOptions, savings } from './savings.js';
export { logScheduleText, readLogSchedule } from './schedule/log-schedule-file.js';
export { readSchedule, scheduleText } from './schedule/schedule-file.js';
export type { Cost } from './simulated-cost.js';
export { deployed, deployedLog, type LogProtocol, type Protocol } from './simulation/deployed-protocols.js';
export { allFaults, type FaultName, type Faults, faultNames, noFaults } from './simulation/fault-rates.js';
export { type ShrinkOptions, type Shrunk, shrinkLog, shrinkSchedule } from './simulation/shrink-schedule.js';
export { ScheduleError } from './simulator-errors.js';
export { logStories } from './stories/cases/new-leader.js';
export { type LogStory, logStorySchedule, tellLogStory } from './stories/log-story.js';
export { type NarrateOptions, narrateSchedule } from './stories/narrator.js';
export { stories } from './stories/stories.js';
export type { Answer, Fact, Vote } from './stories/story-fact.js';
export type { StoryState as Standing } from './stories/story-state.js';
export type { Part, Story } from './stories/tell-story.js';
export { type StorySchedule, storySchedules, tellStory } from './stories/tell-story.js';
export { studyPrograms } from './study/study-programs.js';
export {
  findStudyFailure,
  hasFailed,
  replayStudy,
  type StudyFailure,
  type StudyFinding,
  type StudyRun,
  simulateStudy,
} from './study/study-run.js';
export type { StepContext as Surroundings, StudyCluster, StudyProgram } from './study/study-world.js';
export {
  answersIn,
  movesFrom,
  type StudyMove,
  type StudySystem,
  type StudyWorld,
  studyMovesOf,
} from './study/study-world.js';
