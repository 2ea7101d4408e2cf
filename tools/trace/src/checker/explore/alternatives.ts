import { relative } from 'node:path';
import { needsJavaOverride } from '@synod/compiler/node/internal';
import type { Config } from '@synod/tla';
import { shellQuote } from '../../terminal/shell-quote.js';
import type { Report } from './report.js';
import { undistributableSection } from './tlc/sections.js';

/** A command to try on a model that is too large to explore. The field names appear in the JSON output. */
export interface Alternative {
  readonly command: string;
  /** A description of the command, starting with a verb. */
  readonly does: string;
}

const quote = (path: string): string => shellQuote(relative('', path) || '.');

/** Suggests other commands for the same files if the search hit the memory, time or state limit. */
export function alternatives({ result: { reason }, source, search, flags }: Report): readonly Alternative[] {
  const hitLimit = reason === 'memory' || reason === 'max-states' || reason === 'timeout';
  if (!hitLimit || flags.simulate === true) return [];
  const [file, cfg] = [quote(source.file), quote(source.cfg)];
  const model = [
    `synod explore ${file}`,
    ...(cfg === file.replace(/\.tla$/, '.cfg') ? [] : [`--cfg ${cfg}`]),
    ...(flags.library ?? []).map((library) => `--library ${quote(library)}`),
  ].join(' ');
  const explore = [
    model,
    ...(flags.invariant ?? []).map((formula) => `--invariant ${shellQuote(formula)}`),
    ...(flags.deadlock === false ? ['--no-deadlock'] : []),
  ].join(' ');
  const runsOnTlc = !search.needsNewerTlc && !search.builtins.some((name) => needsJavaOverride(name));
  return [
    ...(reason === 'memory' && flags.engine !== 'tlc' ? [withLargerHeap(explore)] : []),
    { command: `${explore} --simulate`, does: 'searches for violations on random walks' },
    {
      command: `${model} --until NAME`,
      does: 'stops at the first state in which a definition is TRUE',
    },
    ...(flags.engine === 'tlc' || !runsOnTlc
      ? []
      : [
          {
            command: `${explore} --engine tlc`,
            does: 'runs the search on TLC, which keeps its states on disk; requires Java',
          },
        ]),
    ...(runsOnTlc && flags.distributed === undefined ? distributedRun(explore, source.config) : []),
    {
      command: `apalache-mc check --config=${cfg} --length=10 ${file}`,
      does: 'checks all behaviours of up to 10 steps symbolically; requires type annotations on variables and constants',
    },
  ];
}

function withLargerHeap(explore: string): Alternative {
  const megabytes = Math.round(
    process.getBuiltinModule('node:v8').getHeapStatistics().heap_size_limit / 2 ** 20,
  );
  return {
    command: `NODE_OPTIONS=--max-old-space-size=${2 * megabytes} ${explore}`,
    does: `doubles the heap of ${megabytes} MB, if the machine has the memory`,
  };
}

function distributedRun(explore: string, config: Config): readonly Alternative[] {
  if (undistributableSection(config) !== undefined) return [];
  const unchecked = [...config.properties, ...(config.postconditions ?? [])];
  const caveat = unchecked.length === 0 ? '' : `; cannot check ${unchecked.join(', ')}`;
  return [
    {
      command: `${explore} --engine tlc --distributed IP`,
      does: `shares the search among the machines that run "synod tlc-worker", without authentication${caveat}`,
    },
  ];
}
