/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { type FaultName, faultNames } from './simulation/fault-rates.js';
export { logStorySchedule } from './stories/log-story.js';
export { storySchedules } from './stories/render.js';
export { hasFailed } from './study/run.js';
export { queryResults, studyMovesOf } from './study/world.js';
