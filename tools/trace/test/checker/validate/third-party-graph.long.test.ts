import { describe, expect, it } from 'vitest';
import { createFixture, rows, slow } from './fixtures.js';

const { write, validate } = createFixture();

// A third-party specification and its TLC dump, with step parameters (recent TLC) and without (TLC 2.18).
const spec = write('Tank.tla', [
  '---- MODULE Tank ----',
  'EXTENDS Naturals',
  'CONSTANT Most',
  'VARIABLE level',
  'Init == level = 0',
  'Fill(n) == /\\ level + n <= Most',
  "           /\\ level' = level + n",
  "Drain == level > 0 /\\ level' = 0",
  'Next == (\\E n \\in 1..2 : Fill(n)) \\/ Drain',
  'Full == level = Most',
  '====',
]);
const cfg = write('Tank.cfg', ['CONSTANT Most = 3', 'INIT Init', 'NEXT Next']);
const steps: readonly (readonly [number, string, number])[] = [
  ...[0, 1, 2].flatMap((level) =>
    [1, 2].filter((n) => level + n <= 3).map((n) => [level, `Fill(${n})`, level + n] as const),
  ),
  ...[1, 2, 3].map((level) => [level, 'Drain', 0] as const),
];
const dot = (label: (text: string) => string): readonly string[] => [
  'strict digraph DiskGraph {',
  'nodesep=0.35;',
  'subgraph cluster_graph {',
  'color="white";',
  '10 [label="level = 0",style = filled]',
  ...[1, 2, 3].map((level) => `1${level} [label="level = ${level}"];`),
  ...steps.map(
    ([from, text, to]) => `1${from} -> 1${to} [label="${label(text)}",color="black",fontcolor="black"];`,
  ),
  '}',
  '}',
];
const graph = write(
  'tank.dot',
  dot((text) => text),
);
const graphWithoutParameters = write(
  'plain.dot',
  dot((text) => text.replace(/\(.*/, '')),
);
// TLC's console output, which shows that the graph is complete.
const tlcOutput = write('tank.log', [
  'TLC2 Version 2.18 of Day Month 20?? (rev: cab6f13)',
  'Model checking completed. No error has been found.',
  '9 states generated, 4 distinct states found, 0 states left on queue.',
  'The depth of the complete state graph search is 3.',
]);

const header = '{"trace":1,"spec":"Tank"}';
const good = write('good.ndjson', [
  header,
  '{"action":"Fill","params":{"n":2},"state":{"level":2}}',
  '{"action":"Fill","params":{"n":1}}',
  '{"action":"Drain","state":{"level":0}}',
]);
const overflow = write('over.ndjson', [
  header,
  '{"action":"Fill","params":{"n":2}}',
  '{"action":"Fill","params":{"n":2}}',
]);
const notCompared =
  'parameters are not compared, because the graph\'s transitions have none. Use "synod export --spec MODULE.tla", which labels each transition with its parameters.';

describe('a graph without parameters', () => {
  it('validates the rest if it is allowed not to compare them', slow, async () => {
    const { status, stdout, stderr } = await validate([
      '--allow=skipped-lines',
      good,
      '--graph',
      graphWithoutParameters,
      '--tlc-output',
      tlcOutput,
    ]);
    expect(stderr).toBe(`synod: warning: good.ndjson: ${notCompared}\n`);
    expect(rows(stdout)).toEqual(['good.ndjson Tank plain.dot 3 3 graph conforms']);
    expect(status).toBe(0);
  });

  it('is inconclusive otherwise, but a divergence still counts', slow, async () => {
    const wrong = write('wrong.ndjson', [header, '{"action":"Fill","params":{"n":2},"state":{"level":3}}']);
    const doubted = await validate([good, '--graph', graphWithoutParameters, '--tlc-output', tlcOutput]);
    expect(doubted.stderr.split(notCompared)).toHaveLength(2);
    expect({ status: doubted.status, stdout: doubted.stdout }).toEqual({ status: 2, stdout: '' });
    const both = await validate([wrong, good, '--graph', graphWithoutParameters, '--tlc-output', tlcOutput]);
    expect(both.status).toBe(1);
  });
});

describe('a graph with parameters', () => {
  it('compares parameters by position', slow, async () => {
    const positions = write('positions.ndjson', [
      header,
      '{"action":"Fill","params":[2]}',
      '{"action":"Fill","params":[2]}',
    ]);
    const { status, stdout, stderr } = await validate([
      positions,
      '--graph',
      graph,
      '--tlc-output',
      tlcOutput,
    ]);
    expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
    expect(stdout.split('\n').slice(0, 3)).toEqual([
      'positions.ndjson:3: Tank does not allow Fill(2) here (1 of 2 events match)',
      '  parameter mismatch: Fill is enabled in this state, but not with these parameters',
      '  enabled steps of Fill: Fill(1)',
    ]);
  });

  it('needs the module to compare parameters by name', slow, async () => {
    const withoutNames = await validate([
      '--allow=skipped-lines',
      overflow,
      '--graph',
      graph,
      '--tlc-output',
      tlcOutput,
    ]);
    expect(withoutNames.stderr).toBe(
      'synod: warning: over.ndjson: the parameters of Fill are not compared, because their names are unknown. Pass the module with --spec, or log them by position.\n',
    );
    expect(withoutNames.status).toBe(0);
    const { status, stdout } = await validate([
      good,
      overflow,
      '--graph',
      graph,
      '--tlc-output',
      tlcOutput,
      '--spec',
      spec,
    ]);
    expect(rows(stdout)).toEqual([
      'good.ndjson Tank tank.dot 3 3 graph conforms',
      'over.ndjson Tank tank.dot 2 1 graph diverges',
    ]);
    expect(status).toBe(1);
  });

  it('gets the false conjunct and derived operators from the module and its cfg', slow, async () => {
    const full = write('full.ndjson', [
      '{"trace":1,"spec":"Tank","constants":{"Most":3}}',
      '{"action":"Fill","params":{"n":2},"derived":{"Full":false}}',
      '{"action":"Fill","params":{"n":1},"derived":{"Full":true}}',
      '{"action":"Drain","derived":{"Full":true}}',
    ]);
    const argsWithSpec = ['--graph', graph, '--tlc-output', tlcOutput, '--spec', spec, '--cfg', cfg];
    const { status, stdout, stderr } = await validate([overflow, full, ...argsWithSpec]);
    expect({ status, stderr }).toEqual({ status: 1, stderr: '' });
    expect(stdout).toMatch(
      /^over\.ndjson:3: .*\n  parameter mismatch: .*\n  false: level \+ n <= Most {2}at Tank\.tla:6\n      n: 2\n/,
    );
    expect(stdout).toContain(`
full.ndjson:4: Drain does not lead to the logged state (2 of 3 events match)
  state mismatch: Drain is enabled in this state, but does not lead to the logged state
  closest enabled step: Drain
      Full: the trace has true, the specification has FALSE
`);
  });

  it('warns about what cannot be compared without the module or cfg', slow, async () => {
    const trace = write('more.ndjson', [
      '{"trace":1,"spec":"Tank","constants":{"Most":4}}',
      '{"action":"Drain","derived":{"Full":true}}',
    ]);
    const { stderr } = await validate([trace, '--graph', graph, '--allow=skipped-lines']);
    expect(stderr.split('\n')).toEqual([
      'synod: warning: more.ndjson: the graph may be incomplete, so a valid step could be reported as not allowed (pass the output of the TLC run with --tlc-output).',
      'synod: warning: more.ndjson: derived operators are not compared, because the graph does not contain them. To evaluate them, pass the module with --spec and its cfg file with --cfg.',
      "synod: warning: more.ndjson: the trace's constants are not compared; pass the module with --spec and its cfg file with --cfg.",
      '',
    ]);
    const withoutCfg = await validate([
      trace,
      '--graph',
      graph,
      '--tlc-output',
      tlcOutput,
      '--spec',
      spec,
      '--allow=skipped-lines',
    ]);
    expect(withoutCfg.stderr.split('\n')).toEqual([
      'synod: warning: more.ndjson: derived operators are not compared, because the graph does not contain them. To evaluate them, pass the module with --spec and its cfg file with --cfg.',
      "synod: warning: more.ndjson: the trace's constants are not compared; pass the module's cfg file with --cfg.",
      '',
    ]);
    const withCfg = await validate([trace, '--graph', graph, '--spec', spec, '--cfg', cfg]);
    expect({ status: withCfg.status, stdout: withCfg.stdout }).toEqual({ status: 2, stdout: '' });
    expect(withCfg.stderr).toBe(
      'synod: more.ndjson:1: constants.Most: the trace has 4, but tank.dot has 3. Validate the trace with the constants that it was recorded with (--cfg, or a different --model).\n',
    );
  });

  it('warns about a cfg that belongs to another module', slow, async () => {
    const other = write('MCTank.cfg', ['CONSTANT Most <- MCMost', 'INIT Init', 'NEXT Next']);
    const { stderr } = await validate([
      overflow,
      '--graph',
      graph,
      '--tlc-output',
      tlcOutput,
      '--spec',
      spec,
      '--cfg',
      other,
      '--allow=skipped-lines',
    ]);
    expect(stderr).toBe(
      'synod: warning: over.ndjson: MCTank.cfg overrides definitions that are not in Tank, so Tank is not evaluated and false conjuncts are not reported. Use --spec to pass the module that this cfg file belongs to.\n',
    );
  });
});
