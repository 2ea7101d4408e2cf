/**
 * Runs async code under every schedule, and validates each run against a TLA+ specification.
 *
 * @packageDocumentation
 */

export { assertSchedules, type ScheduleReport } from './assert-schedules.js';
export type { ScheduleBounds, ScheduleOptions } from './options.js';
export type { Scenario, ScenarioContext } from './scenario.js';
