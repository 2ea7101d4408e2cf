/**
 * Internal API: for Synod's own packages. It can change in any release. It uses no Node API.
 *
 * @packageDocumentation
 */

export type { ClusterMove } from './code/cluster.js';
export { type ClusterRun, runCluster } from './code/cluster-runs.js';
export { pathsIn, textOf } from './content.js';
export { chapters, exercises, findExercise, type NumberedExercise, usedBy } from './course.js';
export type { Counterexample, Exercise, Files, Grade, ModelSource } from './exercise.js';
export { gradeWith, isSameText, startingText } from './grade.js';
