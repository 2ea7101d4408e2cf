/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { shownConjuncts } from '@synod/state-space/internal';
export {
  type BehaviourStep,
  type DivergenceReport,
  eventReport,
  type ModelValidation,
  type TraceEvent,
} from '@synod/trace-validation/internal';
