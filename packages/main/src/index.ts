/**
 * The functions that the guides start with. Their own entry points have their types, and more functions.
 *
 * @packageDocumentation
 */

export { assertConforms, assertEquivalent } from '@synod/conformance';
export { checkModel } from '@synod/explorer';
export { checkLinearizability, readHistory } from '@synod/linearizable';
export { prove } from '@synod/prover';
export { openRecorder } from '@synod/recorder';
export { assertSchedules, failSchedule } from '@synod/schedules';
export { single } from '@synod/spec';
export { validateTraces } from '@synod/validate';
