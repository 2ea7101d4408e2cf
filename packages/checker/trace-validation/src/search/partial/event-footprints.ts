import type { Access, Footprint } from '@synod/compiler/internal';
import { renewalOf } from '@synod/state-space/core/internal';
import type { StateSpace, StepQuery } from '@synod/state-space/internal';
import { mayBeEqual } from '@synod/tla/internal';
import { type EventKind, mayStutter } from '../bind.js';

/** How an access of one event bears on an access of another, if they are to the same part of the state. */
export type Relation = (own: Access, other: Access) => boolean;

export function isWrite({ type }: Access): boolean {
  return type !== 'guard' && type !== 'read';
}

export const isWritten: Relation = (_, other) => isWrite(other);

/** Whether the other event may enable this one. */
export const mayEnable: Relation = (own, other) =>
  !isWrite(own) && isWrite(other) && own.trend * other.trend >= 0;

/**
 * Whether taking this event first, while it is enabled, may lose a behaviour. The relation is not symmetric: it does not
 * matter that the other event could disable this one, or that this one enables the other.
 */
export const mayInterfere: Relation = (own, other) => {
  if (!isWrite(own)) return own.type === 'read' && mayEnable(own, other);
  const isSameTrend = own.trend * other.trend > 0;
  if (!isWrite(other)) return !isSameTrend;
  return own.type !== other.type || !(own.type === 'offset' || isSameTrend);
};

const noStep: Footprint = { accesses: [], isDeterministic: true, isRefuted: () => false };

/**
 * Returns the footprints of events, with their observations, the hidden steps that they may need, and some checks.
 * Undefined if they are not known.
 *
 * @param checks by default, those that the matcher enforces
 * @param select the accesses of a step that matter to the caller
 */
export function eventFootprints(
  { space, hidden }: { readonly space: StateSpace; readonly hidden: readonly StepQuery[] },
  checks?: readonly string[],
  select: (step: Footprint) => readonly Access[] = ({ accesses }) => accesses,
): ((kind: EventKind) => Footprint) | undefined {
  const { footprints: analyse, enforced = () => [] } = renewalOf(space);
  const footprints = analyse?.();
  const names = checks ?? enforced();
  const ofChecks = names && footprints?.ofChecks(names);
  if (footprints === undefined || ofChecks === undefined) return undefined;
  const withChecks = (step: Footprint): Access[] => {
    const all = [...select(step)];
    for (const instance of all.filter(isWrite).flatMap(ofChecks))
      all.push(instance, { ...instance, type: step.isDeterministic ? 'guard' : 'read' });
    return all;
  };
  // A hidden step may be taken any number of times.
  const hiddenSteps = hidden.map((query) =>
    withChecks(footprints.ofStep(query)).map((access) => ({ ...access, value: undefined })),
  );
  return (kind) => {
    const step = kind.step === false ? noStep : footprints.ofStep(kind.steps);
    const accesses = withChecks(step);
    const type = step.isDeterministic ? 'guard' : 'read';
    for (const { source = '', pattern } of kind.checks)
      for (const read of footprints.ofObservation(source, pattern)) accesses.push({ ...read, type });
    const needed = neededSteps(accesses, hiddenSteps);
    const isOptional = mayStutter(kind) && kind.step !== false;
    if (!isOptional && needed.length === 0) return { ...step, accesses };
    return {
      accesses: [...accesses, ...needed].map(asOptional),
      isDeterministic: false,
      isRefuted: (results) =>
        !isOptional &&
        step.isRefuted((read) =>
          needed.some((other) => isDependent(read, other)) ? undefined : results(read),
        ),
    };
  };
}

function asOptional(access: Access): Access {
  return { ...access, type: access.type === 'guard' ? 'read' : access.type, isConditional: true };
}

/** Any other hidden step commutes with the event and with these, so it can wait until after the event. */
function neededSteps(event: readonly Access[], hidden: readonly (readonly Access[])[]): readonly Access[] {
  const isNeeded = (step: readonly Access[]): boolean =>
    step.some((a) => event.some((b) => isDependent(a, b)));
  const needed = hidden.filter(isNeeded).flat();
  if (needed.length === 0) return needed;
  const others = hidden.filter((step) => !isNeeded(step));
  return [...needed, ...neededSteps(needed, others)];
}

function isDependent(a: Access, b: Access): boolean {
  return (isWrite(a) || isWrite(b)) && mayOverlap(a, b);
}

export function mayOverlap(a: Access, b: Access): boolean {
  return a.variable === b.variable && a.keys.every((key, i) => mayBeEqual(key, b.keys[i]));
}
