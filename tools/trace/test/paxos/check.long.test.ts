import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Run, synod, synodWith, withFolder, withProject } from '../synod.js';

const slow = { timeout: 120_000 };

describe('synod conform', () => {
  it('prints the result as JSON', slow, async () => {
    const { status, stdout } = await synod(['conform', 'MCPaxosOne', '--json']);
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      exitCode: 0,
      models: [
        { model: 'MCPaxosOne', verdict: 'conforms', states: 25, steps: 81, depth: 9, divergences: [] },
      ],
    });
  });
});

describe('a cached result', () => {
  const notice =
    'synod: used cached results for 1 export and 1 specification (unchanged since an earlier check); --fresh ignores the cache\n';

  it('is reused, and gives the same output', slow, async () => {
    await withFolder(async (cache) => {
      const env = { SYNOD_CACHE: cache };
      const rows = async (args: readonly string[], stderr: string): Promise<string> => {
        const run = await synod(['conform', 'MCReplicatedLogBehind', ...args], { env });
        expect([run.status, run.stderr]).toEqual([0, stderr]);
        return run.stdout.replaceAll(/ +(?:time|\d+\.\d s) /g, ' T ');
      };
      const first = await rows([], '');
      expect(await rows([], notice)).toBe(first);
      expect(await rows(['--fresh'], '')).toBe(first);
    });
  });

  it('is not reused after the export has changed', slow, async () => {
    await withFolder(async (cache) => {
      await withProject(async (project) => {
        const check = (): Promise<Run> =>
          synod(['--project', project, 'conform', 'MCReplicatedLogBehind'], { env: { SYNOD_CACHE: cache } });
        expect((await check()).status).toBe(0);
        const file = join(project, 'traces/tlc/MCReplicatedLogBehind/states.txt.gz');
        const bytes = readFileSync(file);
        bytes[bytes.length - 5] = (bytes.at(-5) as number) ^ 1;
        writeFileSync(file, bytes);
        const { status, stderr } = await check();
        expect(status).toBe(2);
        expect(stderr).toContain('states.txt');
      });
    });
  });
});

describe('a guard that is too strong', () => {
  const change = {
    package: 'paxos',
    file: 'Phase2b.js',
    from: 'm.bal >= at(s.maxBal, a)',
    to: 'm.bal > at(s.maxBal, a)',
  };

  it('is reported with both lines, the shortest path, the state and the three results', slow, async () => {
    const { status, stdout } = await synodWith(change, ['conform', 'MCPaxosTiny']);
    expect(status).toBe(1);
    expect(stdout).toBe(
      `Paxos!Phase2b is not the same formula as its TLA+:
  packages/paxos/src/Phase2b.ts:12  if (!(m.bal > at(s.maxBal, a))) continue;
  specs/Paxos.tla:117               /\\ m.bal >= maxBal[a]

MCPaxosTiny: TLC and the compiled specification allow the step Phase2b(a1), but the TypeScript code does not (1,008 such transitions of Phase2b)
  after 4 steps:
    1. Phase1a(0)
    2. Phase1b(a1)
    3. Phase1b(a2)
    4. Phase2a(0, v1)
  in the state
    /\\ maxBal = (a1 :> 0 @@ a2 :> 0 @@ a3 :> -1)
    /\\ maxVBal = (a1 :> -1 @@ a2 :> -1 @@ a3 :> -1)
    /\\ maxVal = (a1 :> None @@ a2 :> None @@ a3 :> None)
    /\\ msgs = {[acc |-> a1, bal |-> 0, mbal |-> -1, mval |-> None, type |-> "1b"],
               [acc |-> a2, bal |-> 0, mbal |-> -1, mval |-> None, type |-> "1b"],
               [bal |-> 0, type |-> "1a"],
               [bal |-> 0, type |-> "2a", val |-> v1]}
  TLC:        Phase2b(a1) leads to
    /\\ maxVBal' = (a1 :> 0 @@ a2 :> -1 @@ a3 :> -1)
    /\\ maxVal' = (a1 :> v1 @@ a2 :> None @@ a3 :> None)
    /\\ msgs' = msgs \\cup {[acc |-> a1, bal |-> 0, type |-> "2b", val |-> v1]}
  compiled:   same as TLC
  TypeScript: Phase2b(a1) is disabled
  caused by: m.bal >= maxBal[a]  at packages/paxos/src/Phase2b.ts:12

1 of 1 model diverges: MCPaxosTiny. The details are above.

Paxos!Phase2b is not the same formula as its TLA+:
  packages/paxos/src/Phase2b.ts:12  if (!(m.bal > at(s.maxBal, a))) continue;
  specs/Paxos.tla:117               /\\ m.bal >= maxBal[a]
`,
    );
  });

  it('is a failure in the JUnit report and in the JSON', slow, async () => {
    const report = join(mkdtempSync(join(tmpdir(), 'synod-test-')), 'report.xml');
    const { status, stdout } = await synodWith(change, [
      'conform',
      'MCPaxosOne',
      '--json',
      '--junit',
      report,
    ]);
    expect(status).toBe(1);
    const xml = readFileSync(report, 'utf8');
    rmSync(dirname(report), { recursive: true });
    expect(xml).toMatch(/<testsuite name="synod conform" tests="2" failures="2" errors="0"/);
    expect(xml).toMatch(/m\.bal &gt;= maxBal\[a\]/);
    expect(JSON.parse(stdout)).toMatchObject({
      exitCode: 1,
      formulas: { differences: [{ definition: 'Paxos!Phase2b', code: { line: 12 }, spec: { line: 117 } }] },
      models: [
        {
          verdict: 'diverges',
          divergences: [{ type: 'step', onlyIn: 'expected', label: 'Phase2b(a1)', decides: [{ line: 12 }] }],
        },
      ],
    });
  });
});

describe('other bugs', () => {
  it.each([
    {
      title: 'a weakened guard, with the false conjunct of the specification',
      change: { package: 'paxos', file: 'Phase1b.js', from: 'm.bal > at(', to: 'm.bal >= at(' },
      model: 'MCPaxosOne',
      patterns: [
        /the TypeScript code allows the step Phase1b\(a1\), but TLC and the compiled specification do not/,
        /caused by: m\.bal > maxBal\[a\] .*Paxos\.tla:\d+/,
      ],
    },
    {
      title: 'a missing assignment, with the conjunct that assigns the variable',
      change: { package: 'paxos', file: 'Phase2b.js', from: 'except(s.maxVBal, a, m.bal)', to: 's.maxVBal' },
      model: 'MCPaxosOne',
      patterns: [/caused by: maxVBal' = \[maxVBal EXCEPT !\[a\] = m\.bal\] .*Paxos\.tla:\d+/],
    },
    {
      title: 'an incorrect operator, with the arguments for which it differs',
      change: {
        package: 'voting',
        file: 'safety.js',
        from: 'at(s.maxBal, a) > b',
        to: 'at(s.maxBal, a) >= b',
      },
      model: 'MCVoting',
      patterns: [
        /CannotVoteAt\(a1, 0\) has a different value in the TypeScript code than in TLC and the compiled specification/,
        /TLC: +FALSE\n +compiled: +FALSE\n +TypeScript: TRUE\n {2}and \d+ more findings/,
      ],
    },
    {
      title: 'a broken initial state',
      change: {
        package: 'paxos',
        file: 'Init.js',
        from: 'functionOn(k.Acceptor, () => -1)',
        to: 'functionOn(k.Acceptor, () => 0)',
      },
      model: 'MCPaxosOne',
      patterns: [
        /^ {2}packages\/paxos\/src\/Init\.ts:9 /m,
        /TLC and the compiled specification have an initial state that the TypeScript code lacks/,
      ],
    },
  ])('are reported: $title', slow, async ({ change, model, patterns }) => {
    const { status, stdout, stderr } = await synodWith(change, ['conform', model]);
    expect(status, stderr).toBe(1);
    for (const text of patterns) expect(stdout).toMatch(text);
  });
});

describe('when TLC and the TypeScript code agree, but the compiled specification differs', () => {
  it.each([
    {
      title: 'a compiler that mistranslates a comparison',
      change: {
        package: 'tlc-comparison',
        file: 'transcription/open-sides.js',
        from: 'compileWithRefinements({ modules,',
        to: `compileWithRefinements({ modules: new Map([...modules].map(([name, one]) => [name, name === 'Paxos' ? JSON.parse(JSON.stringify(one).replace('"name":">"', '"name":">="')) : one])),`,
      },
      patterns: [
        /the compiled specification allows the step Phase1b\(a1\), but TLC and the TypeScript code do not/,
        /compiled: +Phase1b\(a1\) leads to/,
        /TypeScript: same as TLC/,
        /TLC and the TypeScript code agree, .* bug in the compiler/,
        /caused by: m\.bal > maxBal\[a\] .*Paxos\.tla:\d+/,
      ],
    },
    {
      title: 'incorrectly compiled operators',
      change: {
        package: 'state-space',
        file: 'operators/evaluate-compiled.js',
        from: 'decode(rows.at(row, i)) === true ? 1 : 0',
        to: 'decode(rows.at(row, i)) === true ? 0 : 1',
      },
      patterns: [
        /V!ChosenAt has a different value in the compiled specification than in TLC and the TypeScript code/,
        /TLC and the TypeScript code agree, .* bug in the compiler/,
      ],
    },
  ])('attributes the divergence to $title', slow, async ({ change, patterns }) => {
    const { status, stdout, stderr } = await synodWith(change, ['conform', 'MCPaxosOne']);
    expect(status, stderr).toBe(1);
    for (const text of patterns) expect(stdout).toMatch(text);
  });
});
