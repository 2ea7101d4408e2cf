import { checkOptions, type OptionKinds } from '@synod/tla/internal';

/**
 * The options of every function that opens a specification from files. They share one table, because the types let a
 * program pass the same object to all of them.
 */
const fileOptionKinds: OptionKinds<Record<string, unknown>> = {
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

/** @throws InputError `unknown-option`, `options` */
export function checkFileOptions(options: object, owner: string): void {
  checkOptions<object>(options, fileOptionKinds, owner);
}
