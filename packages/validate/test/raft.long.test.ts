import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type ValidateTracesOptions, validateTraces } from '../src/index.js';

/** An event, or its action and parameters separated by spaces. */
type Step = string | object;

function eventOf(step: Step): object {
  if (typeof step === 'object') return step;
  const [action, ...words] = step.split(' ');
  return { action, params: words.map((word) => (/^\d+$/.test(word) ? Number(word) : word)) };
}

async function validate(steps: readonly Step[], options: ValidateTracesOptions = {}, header: object = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'synod-raft-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'run.ndjson');
  const lines = [{ trace: 1, spec: 'Raft', ...header }, ...steps.map(eventOf)];
  writeFileSync(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  return (await validateTraces([file], options)).executions[0];
}

const elected = (term: number): string[] => [
  `Stand s1 ${term}`,
  `RequestVote s2 s1 ${term}`,
  `Lead s1 ${term}`,
];

describe('MCRaft', () => {
  const options = { model: 'MCRaft' };

  it.each<[string, string[]]>([
    ['a candidate in a term that has a leader', [...elected(1), 'Stand s3 1']],
    ['a vote after the election', [...elected(1), 'RequestVote s3 s1 1']],
    ['a vote after a heartbeat', [...elected(1), 'AppendEntries s3 1 0', 'RequestVote s3 s1 1']],
    ['a vote for a candidate that has moved on', ['Stand s1 0', 'Stand s1 1', 'RequestVote s2 s1 0']],
    ['a repeated vote', ['Stand s1 1', 'RequestVote s2 s1 1', 'RequestVote s2 s1 1', 'Lead s1 1']],
  ])('allows %s', async (_, steps) => {
    expect(await validate(steps, options)).toMatchObject({ verdict: 'conforms' });
  });

  it.each<[string, string[]]>([
    ['a second vote', [...elected(1), 'Stand s3 1', 'AppendEntries s2 1 0', 'RequestVote s2 s3 1']],
    ['a vote by a rival candidate', ['Stand s1 1', 'Stand s2 1', 'RequestVote s2 s1 1']],
    ['a vote in an earlier term', ['Stand s1 0', 'Stand s2 1', 'RequestVote s2 s1 0']],
    ['a vote that nobody requested', ['Stand s1 0', 'RequestVote s2 s1 1']],
    ['a vote for a stale log', [...elected(0), 'Propose s1 0', 'Stand s3 1', 'RequestVote s1 s3 1']],
    [
      'a leader that counts the vote of an earlier term',
      ['Stand s1 0', 'Stand s1 1', 'RequestVote s2 s1 0', 'Lead s1 1'],
    ],
  ])('rejects %s', async (_, steps) => {
    expect(await validate(steps, options)).toMatchObject({ verdict: 'diverges', matched: steps.length - 1 });
  });
});

describe('a trace of Raft without a model', () => {
  const proposals = Array.from({ length: 3 }, () => 'Propose s1 7');

  it('lists the constants that were inferred', async () => {
    const header = { constants: { Server: ['s1', 's2', 's3'] } };
    const steps = [...elected(7), ...proposals, 'AppendEntries s2 7 3'];
    expect(await validate(steps, {}, header)).toMatchObject({
      verdict: 'conforms',
      warnings: ['inferred constants: Quorum = the majorities of Server; Term = [7]; MaxLen = 3'],
    });
  });

  it.each<ValidateTracesOptions>([{ engine: 'model' }, { engine: 'model', model: 'MCRaft' }])(
    'has no bounds with %j, as a trace of Paxos has none',
    async (options) => {
      expect(await validate(elected(7), options)).toMatchObject({ verdict: 'conforms' });
    },
  );

  it('counts the servers that logged nothing', async () => {
    const header = { constants: { Server: ['s1', 's2', 's3', 's4', 's5'] } };
    expect(await validate(elected(7), {}, header)).toMatchObject({ verdict: 'diverges', matched: 2 });
  });

  it('rejects an entry that the leader does not have', async () => {
    const steps = [...elected(7), ...proposals, 'AppendEntries s2 7 4'];
    expect(await validate(steps)).toMatchObject({ verdict: 'diverges', matched: 6 });
  });

  it.each<[string, Step[], object?]>([
    ['high terms', elected(2_000_000_000)],
    ['numbers as servers', ['Stand 1 1', 'RequestVote 2 1 1', 'Lead 1 1']],
    ['addresses as servers', ['Stand a:80 1', 'RequestVote b:80 a:80 1', 'Lead a:80 1']],
    ['named parameters', [{ action: 'Stand', params: { s: 's1', t: 3 } }, 'RequestVote s2 s1 3']],
    ['omitted terms', ['Stand s1 0', ...Array.from({ length: 3 }, () => ({ action: 'Stand' }))]],
    ['states', [{ state: { term: { s1: 4, s2: -1 } } }, { state: { term: { s1: 4, s2: 4 } } }]],
    [
      'hidden actions',
      ['Lead s1 2', 'AppendEntries s2 2 3'],
      { hidden: ['Stand', 'RequestVote', 'Propose'] },
    ],
  ])('conforms with %s', async (_, steps, header) => {
    expect(await validate(steps, {}, header)).toMatchObject({ verdict: 'conforms' });
  });

  it.each<[string, Step[]]>([
    ['cannot infer Server', [{ action: 'Stand' }]],
    ['all strings or all integers', ['Stand 1 1', 'Stand s2 1']],
  ])('is inconclusive: %s', async (reason, steps) => {
    expect(await validate(steps)).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringContaining(reason),
    });
  });
});
