import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeAll, describe, expect, it } from 'vitest';
import { root, synod } from '../../synod.js';
import { createFixture, recorded, rows, slow, validate as validateInRepository } from './fixtures.js';

const { write, read, validate } = createFixture();
const conforming = readFileSync(join(root, recorded('consensus.ndjson')));
const diverging = readFileSync(join(root, recorded('consensus-two-values.ndjson')));

describe('standard input and gzip', () => {
  it.each([
    ['standard input', conforming],
    ['compressed standard input', gzipSync(conforming)],
  ])('%s conforms', slow, async (_, input) => {
    const { status, stdout, stderr } = await validate(['-'], { input });
    expect(rows(stdout)).toEqual(['- Consensus MCConsensus, compiled 3 3 spec conforms']);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });

  it('messages use "standard input" as the file name', slow, async () => {
    const { status, stdout } = await validate(['-'], { input: diverging });
    expect(status).toBe(1);
    expect(stdout.split('\n')[0]).toBe(
      'standard input:3: Consensus does not allow Next here (1 of 2 events match)',
    );
    const bad = await validate(['-'], { input: '{"trace":1,"spec":"Paxos"}\n{"action":\n{}\n' });
    expect(bad.status).toBe(2);
    expect(bad.stderr).toBe(
      'synod: standard input:2: this line is not JSON, or it is truncated; expected one JSON object per line.\n',
    );
  });

  it('locations in a compressed file refer to its uncompressed lines', slow, async () => {
    const { status, stdout } = await validate([write('run.ndjson.gz', gzipSync(diverging))]);
    expect(status).toBe(1);
    expect(stdout).toMatch(/^run\.ndjson\.gz:3: Consensus does not allow Next here/);
  });
});

describe('a truncated last line', () => {
  it('is skipped if that is allowed, and the rest is validated', slow, async () => {
    const { status, stdout, stderr } = await validate([
      write('cut.ndjson', `${conforming.toString()}{"action":"Ne`),
      '--allow',
      'skipped-lines',
    ]);
    expect(rows(stdout)).toEqual([
      'cut.ndjson Consensus MCConsensus, compiled 3 3 spec conforms, 1 line skipped',
    ]);
    expect(stderr).toBe(
      'synod: warning: cut.ndjson:5: skipped the last line, which was truncated by an incomplete write: it has no newline and is not JSON.\n',
    );
    expect(status).toBe(0);
  });
});

describe('a trace in the Informal Trace Format', () => {
  beforeAll(async () => {
    const graph = 'traces/tlc/MCPaxosTiny/steps.dot.gz';
    const { stdout } = await synod(['graph', graph, '--to', 'itf', '--path', '3000']);
    write('path.itf.json', stdout);
  }, slow.timeout);

  it('conforms when written by synod graph, with both the spec and model engines', slow, async () => {
    const { status, stdout } = await validate(['path.itf.json', '--model', 'MCPaxosTiny']);
    expect(rows(stdout)).toEqual(['path.itf.json Paxos MCPaxosTiny, compiled 12 12 spec conforms']);
    expect(status).toBe(0);
    const model = await validate(['path.itf.json', '--model', 'MCPaxosTiny', '--engine', 'model']);
    expect(rows(model.stdout)).toEqual([
      'path.itf.json Paxos MCPaxosTiny in TypeScript 12 12 model, ballots 0..1 conforms',
    ]);
  });

  it('diverges if a value is changed', slow, async () => {
    const lines = read('path.itf.json').split('\n');
    const index = lines.findIndex((line) => line.includes('"mbal":-1'));
    lines[index] = lines[index]?.replace('"mbal":-1', '"mbal":0') ?? '';
    const { status, stdout } = await validate([write('damaged.itf.json', lines), '--model', 'MCPaxosTiny']);
    expect(status).toBe(1);
    expect(stdout.split('\n').slice(0, 6)).toEqual([
      `damaged.itf.json:${index + 1}: Paxos cannot be in the logged state here (2 of 12 events match)`,
      '  state mismatch: the logged values do not match this state or any successor state',
      '  closest enabled step: Phase1b(a1)',
      '      msgs',
      '        only in the trace:         {"acc":"a1","bal":0,"mbal":0,"mval":"None","type":"1b"}',
      '        only in the specification: [acc |-> a1, bal |-> 0, mbal |-> -1, mval |-> None, type |-> "1b"]',
    ]);
  });
});

describe('a TLC error trace', () => {
  const errorTrace = (last: string): string =>
    `{"counterexample":{"action":[[[1,{"chosen":[]}],{"name":"Next","location":{"beginLine":30,"beginColumn":9,"endLine":31,"endColumn":38,"module":"Consensus"}},[2,{"chosen":${last}}]]],"state":[[1,{"chosen":[]}],[2,{"chosen":${last}}]]},"vars":["chosen"]}`;

  it('conforms if unmodified, and diverges if it contains an unreachable value', slow, async () => {
    const good = write('good.json', errorTrace('["v2"]'));
    const bad = write('bad.json', errorTrace('["v2","v3"]'));
    const { status, stdout } = await validate([good, bad, '--model', 'MCConsensus']);
    expect(status).toBe(1);
    expect(stdout.split('\n')[0]).toBe(
      'bad.json, event 1: Next does not lead to the logged state (0 of 1 event matches)',
    );
    expect(rows(stdout)).toEqual([
      'good.json MCConsensus, compiled 1 1 spec conforms',
      'bad.json MCConsensus, compiled 1 0 spec diverges',
    ]);
  });
});

describe('the example application logs', () => {
  it.each([
    ['etcd', 'Terms', 9, 'etcd-wrong.ndjson:16: Terms does not allow Vote(n3, n2, 1) here'],
    ['ccf', 'Entries', 11, 'ccf-wrong.ndjson:8: Entries does not allow Commit(2) here'],
  ])(
    '%s: the correct log conforms through its mapping, and the wrong one diverges',
    slow,
    async (log, module, events, message) => {
      const [good, wrong] = ['', '-wrong'].map((end) => `examples/logs/${log}${end}.ndjson`) as [
        string,
        string,
      ];
      const { status, stdout, stderr } = await validateInRepository([
        good,
        wrong,
        '--map',
        `examples/logs/${log}.map.json`,
        '--graph',
        `examples/logs/${module}.graph.ndjson`,
        '--spec',
        `examples/logs/${module}.tla`,
      ]);
      expect(status, stderr).toBe(1);
      expect(stderr).toBe('');
      expect(stdout.startsWith(`examples/logs/${message}`)).toBe(true);
      const [first, second] = rows(stdout);
      expect(first).toMatch(new RegExp(`^${good} ${module} .* ${events} ${events} graph conforms$`));
      expect(second).toMatch(/ graph diverges$/);
    },
  );
});
