import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Replicated, replicate, store } from '@synod/services';
import type { Command } from 'commander';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { program } from '../dist/program.js';
import { freePorts } from '../src/cluster/local/ports.js';
import { root } from './synod.js';

const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-json-'));
const inFolder = (name: string, text: string): string => {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
};
const header = '{"trace":1,"spec":"Consensus"}\n';
const good = inFolder('good.ndjson', `${header}{"action":"Next"}\n`);
const bad = inFolder('bad.ndjson', `${header}{"action":"Next"}\n{"action":"Next"}\n`);
const empty = inFolder('empty.ndjson', '');
const history = inFolder(
  'history.edn',
  '{:process 0 :type :invoke :f :read}\n{:process 0 :type :ok :f :read :value 3}\n',
);
mkdirSync(join(folder, 'n1'));
// The only member of a store, which has stopped before it is asked.
const stopped = inFolder(
  'synod.json',
  JSON.stringify({ cluster: 'shop', members: { a1: '127.0.0.1:1' }, data: '{id}' }),
);

/** A cheap call of each command that has `--json`, its exit code and its verdict. */
const calls: readonly (readonly [call: string, exitCode: number, verdict: string])[] = [
  ['check MCConsensus', 0, 'conforms'],
  ['models', 0, 'done'],
  ['show MCConsensus 0', 0, 'done'],
  ['live MCConsensusLive', 0, 'conforms'],
  ['specrefs', 0, 'conforms'],
  ['study OneLeader', 0, 'conforms'],
  ['valence OneLeader', 0, 'done'],
  ['mutants --list', 0, 'done'],
  ['mutants --protocol --list', 0, 'done'],
  ['explore MCConsensus', 0, 'conforms'],
  ['explore MCPaxosTiny --limit 5', 2, 'could not tell'],
  [`validate ${good} --model MCConsensus`, 0, 'conforms'],
  [`validate ${bad} --model MCConsensus`, 1, 'diverges'],
  [`validate ${empty} --model MCConsensus`, 2, 'could not tell'],
  [`coverage ${good} --model MCConsensus`, 0, 'conforms'],
  [`coverage ${good} --model MCConsensus --min-steps 100`, 1, 'too little'],
  [`coverage ${good} ${bad} --model MCConsensus`, 1, 'diverges'],
  [`coverage ${empty} --model MCConsensus`, 2, 'could not tell'],
  [`history ${history}`, 1, 'not linearizable'],
  [`history ${history} --initial 3`, 0, 'linearizable'],
  ['generate --model MCConsensus --cover steps', 0, 'done'],
  ['drive --model MCPaxosOne --roles --cover actions', 0, 'conforms'],
  ['simulate --seeds 1..2', 0, 'conforms'],
  ['simulate --seeds 1 --model MCPaxosTiny --coverage --min-states 100', 1, 'fails'],
  [`member force --config ${stopped} --id a1`, 1, 'not done'],
  [`graph ${join(root, 'traces/tlc/MCConsensus')} --stats`, 0, 'done'],
];

const transaction = inFolder(
  'txn.json',
  '{"compare":[],"success":[{"type":"put","key":"pears","value":"2"}]}',
);

/** The same for the commands that ask a store; each has what those before it have written. */
const asked: readonly (readonly [call: string, exitCode: number, verdict: string])[] = [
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
  ['member add a1 127.0.0.1:1', 1, 'refused'],
  ['member remove a1', 1, 'refused'],
  ['member replace a7', 1, 'refused'],
];

/** These need more than one member, or its files: their own tests look at the frame. */
const elsewhere = ['backup', 'ledger', 'propose', 'query', 'restore', 'status'];

/** The full names of the commands below one that have `--json`. */
function withJson(command: Command, above: readonly string[] = []): readonly string[] {
  return command.commands.flatMap((one) => {
    const names = [...above, one.name()];
    const own = one.options.some(({ long }) => long === '--json') ? [names.join(' ')] : [];
    return [...own, ...withJson(one, names)];
  });
}

/** The output of a command, and its exit code. */
async function called(call: string): Promise<{ readonly text: string; readonly exitCode: number }> {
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

let member: Pick<Replicated<unknown, unknown, unknown, unknown>, 'stop'>;
let address = '';

beforeAll(async () => {
  const [port] = await freePorts(1);
  address = `127.0.0.1:${port}`;
  const own = { id: 'a1', members: { a1: address } };
  await (await replicate(store, { ...own, cluster: 'shop', data: join(folder, 'a1') })).stop();
  member = await replicate(store, own);
});
afterEach(() => vi.restoreAllMocks());
afterAll(async () => {
  await member.stop();
  rmSync(folder, { recursive: true });
});

describe('a result in JSON', () => {
  it.each([...calls, ...asked])(
    'of `%s` begins with format, exitCode %d and verdict %s',
    async (call, code, verdict) => {
      const isAsked = asked.some(([other]) => other === call);
      const { text, exitCode } = await called(isAsked ? `${call} --endpoints ${address}` : call);
      const result: object = JSON.parse(text);
      expect(Object.keys(result).slice(0, 3)).toEqual(['format', 'exitCode', 'verdict']);
      expect(result).toMatchObject({ format: 1, exitCode: code, verdict });
      expect(exitCode).toBe(code);
    },
  );

  it('is looked at for every command that has one', () => {
    const looked = new Set([
      ...[...calls, ...asked].map(([call]) => /^(?:(?:kv|locks|var|member) )?\S+/.exec(call)?.[0]),
      ...elsewhere,
    ]);
    expect(withJson(program(() => {})).toSorted()).toEqual([...looked].toSorted());
  });
});
