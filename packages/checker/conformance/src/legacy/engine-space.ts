import type { Engine } from '@synod/compiler';
import { compiledSpace, type EngineSpaceOptions, type StateSpace } from '@synod/state-space/internal';
import { checkOptions } from '@synod/tla/internal';

/** The state space of a compiled specification, explored on demand. States that violate a CONSTRAINT are omitted. */
export function engineSpace(engine: Engine, options: EngineSpaceOptions): StateSpace {
  checkOptions(options, { operators: 'strings', modelValue: 'function', asked: 'boolean' }, 'engineSpace');
  return compiledSpace(engine, options);
}
