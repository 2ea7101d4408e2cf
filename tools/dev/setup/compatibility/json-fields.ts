// The fields that commands print with `--json`. Commands that need a running cluster are in servers.ts.
import { join } from 'node:path';
import { runCommand, withScratch } from './clone.js';
import { modelDirectory } from './model-directory.js';
import { causalTraces } from './paxos-traces.js';
import { type Names, readSample, sortedSet } from './releases.js';
import { nodeSample, unpack } from './stored-data.js';

/** Fast commands that need no cluster. `traces/` is in the repository, `inputs/` is beside this file, and `stored/` holds samples of stored data. */
export const standaloneCases: readonly string[] = [
  'check MCPaxosOne',
  'check stored/models',
  'specrefs',
  'live MCConsensusLive',
  'models',
  'mutants --list',
  'mutants --protocol --list',
  'show MCPaxosOne 3',
  'graph traces/tlc/MCPaxosOne --stats',
  'validate traces/executions/paxos.ndjson',
  'validate traces/executions/paxos-forgotten-promise.ndjson',
  'validate stored/causal-unheard',
  'coverage --model MCConsensus traces/executions/consensus.ndjson',
  'generate --model MCPaxosOne --cover steps',
  'drive --model MCPaxosOne --roles',
  'simulate --seeds 1..40',
  'explore MCPaxosOne',
  'explore inputs/Toggle.tla',
  'explore inputs/Toggle.tla --cfg inputs/ToggleLiveness.cfg',
  'explore MCPaxosOne --simulate --walks 5 --seed 1',
  'explore inputs/Toggle.tla --simulate --duration 60 --workers 1 --seed 1',
  'explore MCPaxosOne --conditions',
  'prove inputs/Toggle.tla --invariant StaysZero',
  'history inputs/linearizable.ndjson inputs/stale-read.ndjson',
  'study PlainVariable',
  'valence Majority',
  'learn stored/course --check --exercise 1.2',
  'ledger stored/node',
  'ledger stored/node --verify',
  'ledger stored/member',
  'ledger stored/member --verify',
  'ledger stored/shop.backup',
];

export function readStandaloneFields(root: string): Promise<Names> {
  return withScratch(async ({ dir }) => {
    unpack(nodeSample(), join(dir, 'stored/node'));
    unpack(JSON.parse(readSample('4f5dd073/member.json')).files, join(dir, 'stored'));
    unpack(modelDirectory(), join(dir, 'stored/models'));
    unpack(await causalTraces(root), join(dir, 'stored'));
    await runCommand(root, ['learn', join(dir, 'stored/course'), '--write']);
    const bases: Record<string, string> = { traces: root, inputs: import.meta.dirname, stored: dir };
    const resolvePath = (arg: string): string => join(bases[/^(\w+)\//.exec(arg)?.[1] ?? ''] ?? '', arg);
    const fields: Record<string, readonly string[]> = {};
    for (const line of standaloneCases)
      fields[line] = await printedFields(root, line.split(' ').map(resolvePath));
    return fields;
  });
}

/** Runs a command with `--json`, and returns the path and type of each field that it prints, such as `.models[].name: string`. For `verdict` and `type`, the value is recorded instead of the type. */
export async function printedFields(root: string, args: readonly string[]): Promise<readonly string[]> {
  const { exitCode, stdout } = await runCommand(root, [...args, '--json']);
  if (stdout.trim() === '') throw new Error(`synod ${args.join(' ')} printed nothing; exit code ${exitCode}`);
  return sortedSet([`exit code ${exitCode}`, ...documentsIn(stdout).flatMap((json) => fieldsOf(json))]);
}

/** The output is either one document or JSON lines. */
function documentsIn(text: string): readonly unknown[] {
  return text
    .trim()
    .split(/\n(?=[{[])/)
    .map((document) => JSON.parse(document));
}

/** The keys of these objects come from a specification, not from Synod. */
const userKeyed = /\.(?:state|initial|derived|params|constants|variables|bindings)$/;

export function fieldsOf(json: unknown, path = ''): readonly string[] {
  const type = Array.isArray(json) ? 'array' : json === null ? 'null' : typeof json;
  const self = `${path === '' ? '.' : path}: ${type}`;
  if (typeof json === 'string' && /\.(?:verdict|type)$/.test(path)) return [`${path} = ${json}`];
  if (Array.isArray(json)) return [self, ...json.flatMap((item) => fieldsOf(item, `${path}[]`))];
  if (type !== 'object' || userKeyed.test(path)) return [self];
  return [
    self,
    ...Object.entries(json as object).flatMap(([key, value]) => fieldsOf(value, `${path}.${key}`)),
  ];
}
