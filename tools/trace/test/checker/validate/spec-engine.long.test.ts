import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Run, synod, withFolder, withoutExcerpt } from '../../synod.js';

const slow = { timeout: 60_000 };

/** A queue whose `served` counter grows without bound, so the state space is infinite. */
const module = `---- MODULE Queue ----
EXTENDS Naturals, Sequences
CONSTANT Most
VARIABLES queue, served
Init == queue = <<>> /\\ served = 0
Join(n) ==
  /\\ Len(queue) < Most
  /\\ queue' = Append(queue, n)
  /\\ UNCHANGED served
Serve ==
  /\\ queue # <<>>
  /\\ served' = served + Head(queue)
  /\\ queue' = Tail(queue)
Next == (\\E n \\in 1..3 : Join(n)) \\/ Serve
Waiting == Len(queue)
====
`;
const cfg = 'CONSTANT Most = 2\nINIT Init\nNEXT Next\n';

const good = [
  { trace: 1, spec: 'Queue', constants: { Most: 2 } },
  { action: 'Join', params: { n: 3 }, state: { queue: [3] } },
  { action: 'Join', params: { n: 1 }, derived: { Waiting: 2 } },
  { action: 'Serve', state: { served: 3 } },
];

/** Runs a command in a directory that contains the specification and a trace. */
async function run(
  args: (file: (name: string) => string) => readonly string[],
  { lines = good, text = module }: { lines?: readonly object[]; text?: string } = {},
): Promise<Run> {
  let result: Run | undefined;
  await withFolder(async (dir) => {
    const file = (name: string): string => join(dir, name);
    writeFileSync(file('Queue.tla'), text);
    writeFileSync(file('Queue.cfg'), cfg);
    writeFileSync(file('trace.ndjson'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    result = await synod(args(file));
  });
  return result as Run;
}

const validateArgs =
  (...extraArgs: readonly string[]) =>
  (file: (name: string) => string): readonly string[] => [
    'validate',
    file('trace.ndjson'),
    '--engine',
    'spec',
    ...(extraArgs.includes('--spec') ? [] : ['--spec', file('Queue.tla')]),
    ...extraArgs,
  ];

describe('synod validate --engine spec', slow, () => {
  it('validates against an infinite-state specification, without an export', async () => {
    const { status, stdout, stderr } = await run(validateArgs());
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(stdout).toMatch(/Queue\.tla, compiled +3 +3 +spec +\S+ s +conforms/);
  });

  it('reports the false conjunct from the source', async () => {
    const third = { action: 'Join', params: { n: 1 } };
    const { status, stdout } = await run(validateArgs(), { lines: [...good.slice(0, 3), third] });
    expect(status).toBe(1);
    expect(stdout).toMatch(/Queue does not allow Join\(1\) here \(2 of 3 events match\)/);
    expect(stdout).toMatch(/false: Len\(queue\) < Most .*Queue\.tla:7/);
  });

  it('reports the false conjunct of an action that has not occurred earlier in the trace', async () => {
    const { stdout } = await run(validateArgs(), { lines: [good[0] as object, { action: 'Serve' }] });
    expect(stdout).toMatch(/false: queue # <<>> .*Queue\.tla:11/);
  });

  it('reports a mismatch in a derived operator', async () => {
    const wrong = { action: 'Join', params: { n: 1 }, derived: { Waiting: 1 } };
    const { status, stdout } = await run(validateArgs(), { lines: [...good.slice(0, 2), wrong] });
    expect(status).toBe(1);
    expect(stdout).toMatch(/Waiting/);
  });

  it('accepts both --config and --cfg, and rejects conflicting values', async () => {
    const withFile = (option: string) => (file: (name: string) => string) => [
      ...validateArgs()(file),
      option,
      file('Queue.cfg'),
    ];
    expect((await run(withFile('--config'))).status).toBe(0);
    expect((await run(withFile('--cfg'))).status).toBe(0);
    const { status, stderr } = await run((file) => [
      ...withFile('--cfg')(file),
      '--config',
      file('trace.ndjson'),
    ]);
    expect(status).toBe(2);
    expect(stderr).toBe('synod: --config is an alias of --cfg: specify only one\n');
  });

  it.each<[string, { lines?: readonly object[]; text?: string }, readonly string[], RegExp]>([
    [
      'other constants',
      { lines: [{ trace: 1, spec: 'Queue', constants: { Most: 3 } }, ...good.slice(1)] },
      [],
      /constants\.Most: the trace has 3, but \S+ has 2/,
    ],
    [
      'another module',
      { lines: [{ trace: 1, spec: 'Stack' }, ...good.slice(1)] },
      [],
      /the trace is for Stack/,
    ],
    [
      'an unknown action',
      { lines: [good[0] as object, { action: 'Joyn', params: { n: 1 } }] },
      [],
      /: action: \w+ has no action Joyn \(did you mean Join\?\)/,
    ],
    [
      'an unsupported construct',
      { text: module.replace('Serve ==\n', 'Serve ==\n  /\\ served = CHOOSE n : n > 0\n') },
      [],
      /^synod: \S+Queue\.tla:11:\d+: .*unbounded CHOOSE/,
    ],
    [
      'an evaluation error',
      { text: module.replace('served + Head(queue)', 'served + Head(Tail(Tail(queue)))') },
      [],
      /cannot evaluate the steps of Queue: .*Head/,
    ],
    ['a missing module', {}, ['--spec', 'nowhere/Queue.tla'], /cannot read the module: no such file/],
    ['a missing cfg', {}, ['--config', 'nowhere.cfg'], /nowhere\.cfg/],
    [
      'a module without a cfg file',
      {},
      ['--spec', 'examples/two-phase-commit/TwoPhase.tla'],
      /TwoPhase\.cfg: no such file\. TwoPhase\.tla needs a cfg file .* assigns each constant a value/,
    ],
    ['an additional --graph', {}, ['--graph', 'x.dot'], /--engine spec compiles the module/],
  ])('rejects %s with a one-line error', async (_, files, extraArgs, pattern) => {
    const { status, stderr } = await run(validateArgs(...extraArgs), files);
    expect(stderr).toMatch(pattern);
    expect(withoutExcerpt(stderr).trimEnd().split('\n')).toHaveLength(1);
    expect(status).toBe(2);
  });

  it('validates traces of the bundled models', async () => {
    const { status, stdout } = await synod([
      'validate',
      'traces/executions/paxos.ndjson',
      '--engine',
      'spec',
    ]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/MCPaxosTiny, compiled +7 +7 +spec/);
  });
});

describe('other commands without --graph', slow, () => {
  const bounded = module.replace("served' = served + Head(queue)", "served' = Head(queue)");

  it.each<[string, readonly string[], RegExp]>([
    ['generate', ['--cover', 'actions'], /Join/],
    ['coverage', [], /1 trace/],
  ])('synod %s compiles the module', async (command, extraArgs, pattern) => {
    const { status, stdout, stderr } = await run(
      (file) => [
        command,
        ...(command === 'coverage' ? [file('trace.ndjson')] : []),
        '--spec',
        file('Queue.tla'),
        '--config',
        file('Queue.cfg'),
        ...extraArgs,
      ],
      { text: bounded },
    );
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(stdout).toMatch(pattern);
  });

  it('--cfg without --spec is rejected', async () => {
    const { status, stderr } = await run((file) => [
      'generate',
      '--cover',
      'actions',
      '--cfg',
      file('Queue.cfg'),
    ]);
    expect(status).toBe(2);
    expect(stderr).toMatch(/--cfg requires --spec or --graph/);
  });
});
