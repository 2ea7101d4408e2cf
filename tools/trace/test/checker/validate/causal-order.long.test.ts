import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { baseEnv, main, synod } from '../../synod.js';

function write(dir: string, name: string, text: string): string {
  writeFileSync(join(dir, name), text);
  return join(dir, name);
}

const ndjson = (lines: readonly object[]) => lines.map((line) => `${JSON.stringify(line)}\n`).join('');

describe.each(['spec', 'graph', 'model'])('a proposal before its quorum, with --engine %s', (engine) => {
  const check = (order: string, heard: object, ...options: string[]) => {
    const lines = [
      { trace: 1, spec: 'Paxos', order },
      { process: 'p', seq: 0, clock: { p: 1 }, action: 'Phase1a', params: { b: 0 } },
      { process: 'a1', seq: 0, clock: { p: 1, a1: 1 }, action: 'Phase1b', params: { a: 'a1' } },
      { process: 'p', seq: 1, clock: { p: 2, ...heard }, action: 'Phase2a', params: { b: 0, v: 'v1' } },
      { process: 'a2', seq: 0, clock: { p: 1, a2: 1 }, action: 'Phase1b', params: { a: 'a2' } },
    ];
    const file = write(temporaryDir(), 'run.ndjson', ndjson(lines));
    return synod(['check', file, '--model', 'MCPaxosTiny', '--engine', engine, ...options]);
  };

  it.each([
    ['causal', 1],
    ['clock', 2],
  ])('fails as "%s", unlike one after it', async (order, status) => {
    const early = await check(order, { a1: 1 }, '--deny', 'suspicious');
    expect(early.status).toBe(status);
    expect(early.stdout + early.stderr).toMatch(
      /ndjson:4.*Phase1b\(a2\) at \S+:5, which p had not heard of/s,
    );
    expect((await check(order, { a1: 1, a2: 1 }, '--deny', 'suspicious')).status).toBe(0);
  });
});

describe('a wrong event after broadcasts', () => {
  const news = String.raw`---- MODULE News ----
EXTENDS Naturals, Sequences
VARIABLES wire, version
Site == 1..8
Init == wire = [s \in Site |-> [t \in Site |-> <<>>]] /\ version = [s \in Site |-> 0]
Publish(s) ==
  /\ version' = [version EXCEPT ![s] = @ + 1]
  /\ wire' = [wire EXCEPT ![s] = [t \in Site |-> IF t = s THEN <<>> ELSE Append(wire[s][t], version[s] + 1)]]
Read(s, from) ==
  /\ wire[from][s] # <<>>
  /\ version' = [version EXCEPT ![s] = IF Head(wire[from][s]) > @ THEN Head(wire[from][s]) ELSE @]
  /\ wire' = [wire EXCEPT ![from][s] = Tail(@)]
Next == \E s \in Site : Publish(s) \/ \E from \in Site : Read(s, from)
====`;

  interface Message {
    id: number;
    version: number;
    clock: Record<string, number>;
  }

  function command(order: string, wrongLine = 301): string[] {
    let seed = 5;
    const below = (limit: number) => ((seed = (Math.imul(seed, 1103515245) + 12345) >>> 0) >>> 8) % limit;
    const sites = Array.from({ length: 8 }, (_, i): Message & { inbox: Message[] } => ({
      id: i + 1,
      version: 0,
      clock: {},
      inbox: [],
    }));
    const events = Array.from({ length: 400 }, (_, index) => {
      const site = sites[below(8)] as (typeof sites)[number];
      const { id } = site;
      const message = below(10) > 0 ? site.inbox.shift() : undefined;
      const seq = site.clock[id] ?? 0;
      const clock: Message['clock'] = { ...site.clock, [id]: seq + 1 };
      for (const [name, count] of Object.entries(message?.clock ?? {}))
        clock[name] = Math.max(count, clock[name] ?? 0);
      const version =
        Math.max(site.version, message?.version ?? site.version + 1) + Number(index + 2 === wrongLine);
      Object.assign(site, { clock, version });
      if (!message) for (const other of sites) if (other !== site) other.inbox.push({ id, version, clock });
      const step = message
        ? { action: 'Read', params: [id, message.id] }
        : { action: 'Publish', params: [id] };
      return { process: String(id), seq, clock, ...step, state: { version: { [id]: version } } };
    });
    const dir = temporaryDir();
    write(dir, 'News.cfg', 'INIT Init NEXT Next');
    const file = write(dir, 'run.ndjson', ndjson([{ trace: 1, spec: 'News', order }, ...events]));
    return ['check', file, '--spec', write(dir, 'News.tla', news)];
  }

  const failure = /run\.ndjson:301: .*the trace has 16, the specification has 15/s;

  it.each(['clock', 'causal'])('has a correct twin with "%s"', async (order) => {
    expect((await synod([...command(order, 0), '--deny', 'suspicious'])).status).toBe(0);
  });

  it.each(['total', 'causal'])('diverges with "%s"', async (order) => {
    expect(await synod(command(order))).toMatchObject({ status: 1, stdout: expect.stringMatching(failure) });
  });

  it('is printed while that search goes on, and is in the result after a signal', async () => {
    const child = spawn(process.execPath, [main, ...command('clock'), '--json'], {
      env: { ...process.env, ...baseEnv },
    });
    onTestFinished(() => void child.kill('SIGKILL'));
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (data: Buffer) => (stdout += data.toString()));
    child.stderr.on('data', (data: Buffer) => {
      stderr += data.toString();
      if (!child.killed && stderr.includes('"causal"')) child.kill('SIGTERM');
    });
    expect(await once(child, 'close')).toEqual([null, 'SIGTERM']);
    expect(stderr).toMatch(failure);
    expect(stdout).toMatch(failure);
  });
});
