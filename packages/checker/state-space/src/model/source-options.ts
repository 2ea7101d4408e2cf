import type { OptionKinds } from '@synod/tla/internal';

/** The options with which `openSpecification` opens a specification from files. */
export const fileOptionKinds: OptionKinds<Record<string, unknown>> = {
  spec: 'path',
  cfg: 'path',
  libraries: 'paths',
  constant: 'strings',
  events: 'strings',
  maxStates: 'number',
  graph: 'path',
  log: 'path',
  variables: 'strings',
  name: 'string',
  keep: 'function',
  expired: 'function',
  asked: 'boolean',
};
