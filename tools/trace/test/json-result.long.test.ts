import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { replicate, type ServiceMember, store } from '@synod/services';
import { freePorts } from '@synod/testing';
import type { Command } from 'commander';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { program } from '../dist/program.js';
import { root, synod } from './synod.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-json-'));
const writeTemp = (name: string, text: string): string => {
  const file = join(dir, name);
  writeFileSync(file, text);
  return file;
};
const header = '{"trace":1,"spec":"Consensus"}\n';
const good = writeTemp('good.ndjson', `${header}{"action":"Next"}\n`);
const bad = writeTemp('bad.ndjson', `${header}{"action":"Next"}\n{"action":"Next"}\n`);
const empty = writeTemp('empty.ndjson', '');
const history = writeTemp(
  'history.edn',
  '{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 3}\n',
);
mkdirSync(join(dir, 'n1'));
// The configuration of a single-member store that is stopped before the tests run.
const stopped = writeTemp(
  'synod.json',
  JSON.stringify({ cluster: 'shop', members: { a1: '127.0.0.1:1' }, data: '{id}' }),
);

/** A cheap invocation of each command that has `--json`, with its exit code and verdict. */
const calls: readonly (readonly [call: string, exitCode: number, verdict: string])[] = [
  ['conform MCConsensus', 0, 'conforms'],
  ['check specs/MCConsensus.tla', 0, 'conforms'],
  ['models', 0, 'done'],
  ['show MCConsensus 0', 0, 'done'],
  ['live MCConsensusLive', 0, 'conforms'],
  ['study OneLeader', 0, 'conforms'],
  ['valence OneLeader', 0, 'done'],
  ['explore MCConsensus', 0, 'conforms'],
  ['explore MCPaxosTiny --limit 5', 2, 'could not tell'],
  [`prove ${join(root, 'specs/Consensus.tla')}`, 0, 'proved'],
  [`validate ${good} --model MCConsensus`, 0, 'conforms'],
  [`validate ${bad} --model MCConsensus`, 1, 'diverges'],
  [`validate ${empty} --model MCConsensus`, 2, 'could not tell'],
  [`coverage ${good} --model MCConsensus`, 0, 'conforms'],
  [`coverage ${good} --model MCConsensus --min-steps 100`, 1, 'too little'],
  [`coverage ${good} ${bad} --model MCConsensus`, 1, 'diverges'],
  [`coverage ${empty} --model MCConsensus`, 2, 'could not tell'],
  [`history ${history}`, 1, 'not linearizable'],
  [`history ${history} --initial 3`, 0, 'linearizable'],
  [`learn ${join(dir, 'course')} --check --exercise 1.2`, 1, 'diverges'],
  ['generate --model MCConsensus --cover steps', 0, 'done'],
  ['drive --model MCPaxosOne --roles --cover actions', 0, 'conforms'],
  ['simulate --seeds 1..2', 0, 'conforms'],
  ['simulate --seeds 1 --model MCPaxosTiny --coverage --min-states 100', 1, 'fails'],
  [`member force --config ${stopped} --id a1`, 1, 'not done'],
  [`graph ${join(root, 'traces/tlc/MCConsensus')} --stats`, 0, 'done'],
];

const transaction = writeTemp(
  'txn.json',
  '{"compare":[],"success":[{"type":"put","key":"pears","value":"2"}]}',
);

/** Likewise for the commands that need a store. They run in order and share its state. */
const storeCalls: readonly (readonly [call: string, exitCode: number, verdict: string])[] = [
  ['kv put pears 3', 0, 'done'],
  ['kv get pears', 0, 'done'],
  ['kv get plums', 1, 'no such key'],
  ['kv range', 0, 'done'],
  [`kv txn ${transaction}`, 0, 'done'],
  ['kv watch pears --revision 1 --once', 0, 'done'],
  ['kv delete pears', 0, 'done'],
  ['kv compact 1', 0, 'done'],
  ['kv quota', 0, 'done'],
  ['var get color', 1, 'no value'],
  ['var set color blue', 0, 'done'],
  ['var compare-and-set color red green', 1, 'other value'],
  ['var propose captain ann', 0, 'done'],
  ['var query captain', 0, 'done'],
  ['locks list', 0, 'done'],
  ['locks leader shop', 1, 'no leader'],
  ['locks break shop', 1, 'not held'],
  ['member list', 0, 'done'],
  ['member confirm a1', 0, 'done'],
  ['member add a1 127.0.0.1:1', 1, 'refused'],
  ['member remove a1', 1, 'refused'],
  ['member replace a7', 1, 'refused'],
];

/** These need several members or a member's files, so their own tests check the JSON envelope. */
const testedElsewhere = ['backup', 'import-etcd', 'ledger', 'propose', 'query', 'restore', 'status'];

/** The full names of all subcommands that have `--json`. */
function jsonCommands(command: Command, parents: readonly string[] = []): readonly string[] {
  return command.commands.flatMap((subcommand) => {
    const names = [...parents, subcommand.name()];
    const self = subcommand.options.some(({ long }) => long === '--json') ? [names.join(' ')] : [];
    return [...self, ...jsonCommands(subcommand, names)];
  });
}

/** Runs a command with `--json`, and returns its output and exit code. */
async function runWithJson(call: string): Promise<{ readonly text: string; readonly exitCode: number }> {
  let text = '';
  let exitCode = -1;
  vi.spyOn(console, 'error').mockReturnValue();
  vi.spyOn(console, 'log').mockImplementation((line: string) => {
    text += `${line}\n`;
  });
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk, ...rest: readonly unknown[]) => {
    text += String(chunk);
    for (const done of rest) if (typeof done === 'function') done();
    return true;
  });
  await program((code) => {
    exitCode = code;
  }).parseAsync([...call.split(' '), '--json'], { from: 'user' });
  return { text, exitCode };
}

let member: Pick<ServiceMember<unknown, unknown, unknown, unknown>, 'stop'>;
let address = '';

beforeAll(async () => {
  await synod(['learn', join(dir, 'course'), '--write']);
  const [port] = await freePorts(1);
  address = `127.0.0.1:${port}`;
  const options = { id: 'a1', members: { a1: address } };
  await (await replicate(store, { ...options, cluster: 'shop', data: join(dir, 'a1') })).stop();
  member = await replicate(store, options);
});
afterEach(() => vi.restoreAllMocks());
afterAll(async () => {
  await member.stop();
  rmSync(dir, { recursive: true });
});

describe('a JSON result', () => {
  it.each([...calls, ...storeCalls])(
    'of `%s` starts with format, exitCode %d and verdict %s',
    async (call, code, verdict) => {
      const needsStore = storeCalls.some(([other]) => other === call);
      const { text, exitCode } = await runWithJson(needsStore ? `${call} --endpoints ${address}` : call);
      const result: object = JSON.parse(text);
      expect(Object.keys(result).slice(0, 3)).toEqual(['format', 'exitCode', 'verdict']);
      expect(result).toMatchObject({ format: 1, exitCode: code, verdict });
      expect(exitCode).toBe(code);
    },
  );

  it('is tested for every command that has --json', () => {
    const tested = new Set([
      ...[...calls, ...storeCalls].map(([call]) => /^(?:(?:kv|locks|var|member) )?\S+/.exec(call)?.[0]),
      ...testedElsewhere,
    ]);
    expect(jsonCommands(program(() => {})).toSorted()).toEqual([...tested].toSorted());
  });
});
