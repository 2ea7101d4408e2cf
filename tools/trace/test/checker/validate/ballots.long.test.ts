import { beforeAll, describe, expect, it } from 'vitest';
import type { Run } from '../../synod.js';
import { createFixture, linesOf, rows, slow } from './fixtures.js';

const { write, validate } = createFixture();

const [header = '', ...events] = linesOf('paxos-ballot-5.ndjson');
const withBallots = (ballots: string): readonly string[] => [
  header.replace('"constants":{', `"constants":{"Ballot":${ballots},`),
  ...events,
];
const lineFor = (text: string, name: string): string | undefined =>
  text.split('\n').find((line) => line.startsWith(`synod: ${name}:`) || line.startsWith(`${name} `));

describe('ballot ranges in the TypeScript specification (--engine model)', () => {
  let run: Run;
  let bounded: Run;
  beforeAll(async () => {
    write('plain.ndjson', [header, ...events]);
    write('declared.ndjson', withBallots('[0,1,2,3,4,5,6]'));
    write('too-few.ndjson', withBallots('[0,1,2,3]'));
    write('none.ndjson', ['{"trace":1,"spec":"Paxos"}', ...events]);
    write('own.ndjson', [
      header
        .replace('"model":"MCPaxosTiny"', '"meta":{}')
        .replace('"constants":{', '"constants":{"None":"None",'),
      ...events,
    ]);
    write('much.ndjson', [header, '{"action":"Phase1a","params":{"b":5000000}}']);
    run = await validate([
      ...['plain', 'declared', 'too-few', 'none', 'own', 'much'].map((name) => `${name}.ndjson`),
      '--engine',
      'model',
    ]);
    write('absurd.ndjson', [header, '{"action":"Phase1b","params":{"a":"a1"}}']);
    bounded = await validate(['plain.ndjson', 'absurd.ndjson', '--ballots', '4']);
  }, slow.timeout);

  it('extend beyond those of the exported graph if the trace needs more ballots', () => {
    expect(rows(run.stdout).slice(0, 2)).toEqual([
      'plain.ndjson Paxos MCPaxosTiny in TypeScript 8 8 model, ballots 0..5 conforms',
      'declared.ndjson Paxos MCPaxosTiny in TypeScript 8 8 model, ballots 0..6 conforms',
    ]);
  });

  it('give an inconclusive result if only the declared ballots prevent a match', () => {
    expect(lineFor(run.stderr, 'too-few.ndjson')).toBe(
      'synod: too-few.ndjson: the trace cannot continue at too-few.ndjson:4 with ballots 0..3, but it can with 0..5; list all ballots in constants.Ballot',
    );
  });

  it('need constants from the header or a model', () => {
    expect(lineFor(run.stderr, 'none.ndjson')).toContain(
      'synod: none.ndjson:1: constants: cannot infer Acceptor, which Paxos requires. Add "constants":{"Acceptor":[',
    );
    expect(rows(run.stdout)).toContain(
      'own.ndjson Paxos Paxos in TypeScript 8 8 model, ballots 0..5 conforms',
    );
  });

  it('may be of any size', () => {
    expect(lineFor(run.stdout, 'much.ndjson')).toMatch(/model, ballots 0\.\.5000000 .* conforms$/);
    expect(run.status).toBe(2);
  });

  it('are bounded by --ballots: inconclusive if the bound prevents a match, otherwise a verdict', () => {
    expect(lineFor(bounded.stderr, 'plain.ndjson')).toBe(
      'synod: plain.ndjson: the trace cannot continue at plain.ndjson:4 with ballots 0..4, but it can with 0..6; raise the bound with --ballots 6 --engine model',
    );
    expect(lineFor(bounded.stdout, 'absurd.ndjson')).toMatch(/model, ballots 0\.\.4 .* diverges$/);
    expect(bounded.status).toBe(1);
  });

  it('are reported in JSON', slow, async () => {
    const { status, stdout } = await validate(['plain.ndjson', '--ballots', '6', '--json']);
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'conforms',
      executions: [{ engine: 'model', ballots: 6, against: 'MCPaxosTiny in TypeScript' }],
    });
    expect(status).toBe(0);
  });

  it('are rejected by the default engine if they differ from the model', slow, async () => {
    const { status, stderr } = await validate(['declared.ndjson']);
    expect(stderr).toBe(
      'synod: declared.ndjson:1: constants.Ballot: the trace has {0, 1, 2, 3, 4, 5, 6}, but MCPaxosTiny has {0, 1}. Use the model that the trace was recorded for, or synod validate --engine model, which takes the constants from the trace.\n',
    );
    expect(status).toBe(2);
  });
});
