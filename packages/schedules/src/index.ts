/**
 * Runs async code under every schedule, and checks each run with assertions or against a TLA+ specification.
 *
 * @packageDocumentation
 */

export type { CheckKind, Unchecked } from '@synod/checklist/internal';
export { assertSchedules, type ScheduleReport } from './assert-schedules.js';
export type { ScheduleBounds, ScheduleOptions } from './options.js';
export { failSchedule } from './run/assertions.js';
export type { Scenario, ScenarioContext, ScheduleContext, ScheduleScenario } from './scenario.js';
export type { ScheduleSample } from './search/random.js';
