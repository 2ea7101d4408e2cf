import { integer, type Specification, scalar, setOf, specification, steps } from '@synod/spec';
import { Init, Next, NextOne, TypeOK } from './definitions.js';
import type { Constants, LogVocabulary, State } from './state.js';

/** The formula `Spec` of the Log module as an executable specification. Its only action is Next. */
export const Log: Specification<Constants, State, LogVocabulary> = specification<
  Constants,
  State,
  LogVocabulary
>({
  name: 'Log',
  constants: { Command: setOf(scalar), MaxLen: integer },
  variables: ['log'],
  Init,
  Next: (k, s) => steps('Next', [], Next(k, s)),
  actions: { Next: { formals: {}, next: Next } },
  invariants: { TypeOK },
});

/** The formula `SpecOne`: a log that grows by one command at a time, as a state machine executes it. */
export const LogByOne: Specification<Constants, State> = {
  ...Log,
  nextName: 'NextOne',
  Next: (k, s) => steps('NextOne', [], NextOne(k, s)),
  actions: { NextOne: { formals: {}, next: NextOne } },
};
