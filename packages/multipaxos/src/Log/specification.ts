import { integer, readConstants, type Specification, scalar, setOf, steps } from '@synod/spec';
import { Init, Next, NextOne, TypeOK } from './definitions.js';
import type { Constants, LogVocabulary, State } from './state.js';

/** The formula `Spec` of the Log module as an executable specification. Its only action is Next. */
export const Log: Specification<Constants, State, LogVocabulary> = {
  name: 'Log',
  constantNames: ['Command', 'MaxLen'],
  variables: ['log'],
  constants: (assignment) =>
    readConstants('Log', { Command: setOf(scalar), MaxLen: integer }, assignment) as Constants,
  Init,
  Next: (k, s) => steps('Next', [], Next(k, s)),
  actions: { Next: { formals: {}, next: Next } },
  operators: { TypeOK: { formals: {}, value: TypeOK } },
  invariants: ['TypeOK'],
  refinements: [],
};

/** The formula `SpecOne`: a log that grows by one command at a time, as a state machine executes it. */
export const LogByOne: Specification<Constants, State> = {
  ...Log,
  nextName: 'NextOne',
  Next: (k, s) => steps('NextOne', [], NextOne(k, s)),
  actions: { NextOne: { formals: {}, next: NextOne } },
};
