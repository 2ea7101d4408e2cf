import type { Json } from '@synod/tla';
import type { Pattern } from './pattern.js';
import { memberOf } from './renewal.js';
import type { StateSpace } from './state-space.js';

/** Logged values, by name or by position, that are only scalars and non-empty objects of such values. */
export interface PlainValues {
  readonly json: { readonly [name: string]: Json };
  /** Builds the pattern of one, which few need. */
  get(name: string): Pattern | undefined;
}

export interface PlainEvent {
  readonly action: string;
  readonly parameters: PlainValues | undefined;
  readonly state: PlainValues | undefined;
}

/** The only successor that matches an event. Undefined leaves the event to `StateSpace.steps`, which reports any error. */
export type DirectStep = (state: number, event: PlainEvent) => number | undefined;

/** By `steps`, so that a copy of a space with other steps has none. */
const directSteps = new WeakMap<StateSpace['steps'], DirectStep | undefined>();

export function setDirectStep(space: StateSpace, step: DirectStep | undefined): void {
  directSteps.set(memberOf(space, 'steps'), step);
}

export function directStepOf(space: StateSpace): DirectStep | undefined {
  return directSteps.get(memberOf(space, 'steps'));
}
