import { relative } from 'node:path';
import { machineMemory } from '@synod/compiler/internal';
import { needsJavaOverride } from '@synod/compiler/node/internal';
import type { MemoryLimit } from '@synod/explorer';
import type { Config } from '@synod/tla';
import { shellQuote } from '../../terminal/shell-quote.js';
import type { ExploreFlags } from './flags.js';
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
export function alternatives({ result, source, search, flags }: Report): readonly Alternative[] {
  const { reason, memoryLimit } = result;
  const hitLimit = memoryLimit !== undefined || reason === 'max-states' || reason === 'timeout';
  if (!hitLimit || flags.simulate === true) return [];
  const [file, cfg] = [quote(source.file), quote(source.cfg)];
  const model = [
    `synod check ${file}`,
    ...(flags.config === undefined ? [] : [`--cfg ${cfg}`]),
    ...(flags.constant ?? []).map((text) => `--constant ${shellQuote(text)}`),
    ...(flags.library ?? []).map((library) => `--library ${quote(library)}`),
  ].join(' ');
  const explore = [
    model,
    ...(flags.invariant ?? []).map((formula) => `--invariant ${shellQuote(formula)}`),
    ...(flags.deadlock === false ? ['--no-deadlock'] : []),
  ].join(' ');
  const runsOnTlc = !search.needsNewerTlc && !search.builtins.some((name) => needsJavaOverride(name));
  const { possible = [] } = source.config;
  const caveat = possible.length === 0 ? '' : `; cannot check ${possible.join(', ')}`;
  const does = `runs the search on TLC, which keeps its states on disk; requires Java${caveat}`;
  const onTlc = flags.engine === 'tlc' || !runsOnTlc ? [] : [{ command: `${explore} --engine tlc`, does }];
  if (memoryLimit !== undefined) {
    const sameSearch = [explore, ...searchFlags(flags)].join(' ');
    const needsSynod =
      flags.until !== undefined || flags.alwaysPossible !== undefined || flags.conditions === true;
    return [...withHigherLimit(sameSearch, memoryLimit, flags), ...(needsSynod ? [] : onTlc)];
  }
  return [
    { command: `${explore} --simulate`, does: 'searches for violations on random walks' },
    {
      command: `${model} --until NAME`,
      does: 'stops at the first state in which a definition is TRUE',
    },
    ...onTlc,
    ...(runsOnTlc && flags.distributed === undefined ? distributedRun(explore, source.config) : []),
    {
      command: `apalache-mc check --config=${cfg} --length=10 ${file}`,
      does: `checks all behaviours of up to 10 steps symbolically; requires type annotations on variables and constants${flags.constant ? ', and the values of --constant in the cfg file' : ''}`,
    },
  ];
}

/** The other flags that decide what is searched, and so how much memory it takes. */
function searchFlags(flags: ExploreFlags): readonly string[] {
  const checks = (['invariants', 'refinement'] as const).filter((name) => flags.check[name]);
  return Object.entries({
    '--check': checks.length < 2 && (checks[0] ?? 'none'),
    '--symmetry': flags.symmetry,
    '--depth-first': flags.depthFirst,
    '--continue': flags.continue,
    '--conditions': flags.conditions,
    '--until': flags.until,
    '--always-possible': flags.alwaysPossible,
    '--without': flags.without?.join(','),
    '--workers': flags.workers?.toString(),
    '--engine': flags.engine,
    '--distributed': flags.distributed,
  }).flatMap(([flag, value]) => {
    if (typeof value === 'string') return [flag, shellQuote(value)];
    return value === true ? [flag] : [];
  });
}

const share = (percent: number): number => (machineMemory() * percent) / 100;

/** The command that raises the limit, if the machine has room for that and for the rest of the process. */
function withHigherLimit(
  explore: string,
  limit: MemoryLimit,
  { memory }: ExploreFlags,
): readonly Alternative[] {
  if (limit.kind === 'states') {
    const percent = [80, 90].find((candidate) => share(candidate) > limit.neededBytes);
    const does = `lets the states fill ${percent}% of the machine's memory`;
    return percent === undefined ? [] : [{ command: `${explore} --memory ${percent}`, does }];
  }
  if (limit.kind === 'machine' || limit.bytes === undefined || limit.bytes > share(70)) return [];
  const size = Math.floor(Math.min(2 * limit.bytes, share(80)) / 2 ** 20);
  const setting =
    limit.kind === 'heap' ? `NODE_OPTIONS=--max-old-space-size=${size}` : `JDK_JAVA_OPTIONS=-Xmx${size}m`;
  const command = `${setting} ${explore}${memory === undefined ? '' : ` --memory ${memory}`}`;
  return [{ command, does: `raises the heap to ${size} MiB` }];
}

function distributedRun(explore: string, config: Config): readonly Alternative[] {
  if (undistributableSection(config) !== undefined) return [];
  const unchecked = [...config.properties, ...(config.postconditions ?? []), ...(config.possible ?? [])];
  const caveat = unchecked.length === 0 ? '' : `; cannot check ${unchecked.join(', ')}`;
  return [
    {
      command: `${explore} --engine tlc --distributed IP`,
      does: `shares the search among the machines that run "synod tlc-worker", without authentication${caveat}`,
    },
  ];
}
