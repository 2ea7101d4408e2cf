import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { expectOneLine, type Run, synod, withFolder } from '../synod.js';

/** Takes every step that the specification allows, up to the number in its argument. */
const obedient = `
let [state, left] = [{}, 0];
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { reset, step, expected } = JSON.parse(line);
  if (reset) [state, left] = [reset, Number(process.argv[2] ?? Infinity)];
  const ok = !step || (expected !== undefined && left-- > 0);
  if (step && ok) state = expected;
  console.log(JSON.stringify(reset || step ? { ok } : { state }));
});`;

type Command = (line: string) => Promise<Run>;

/** Runs commands in a directory with M.tla, M.cfg and program.cjs. A word that starts with `./` is a file in it. */
function withModel(
  definitions: string,
  cfg: string,
  test: (run: Command, dir: string) => Promise<void>,
): Promise<void> {
  return withFolder((dir) => {
    const text = `---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\nVARIABLE x\n${definitions}\n====\n`;
    writeFileSync(join(dir, 'M.tla'), text);
    writeFileSync(join(dir, 'M.cfg'), cfg);
    writeFileSync(join(dir, 'program.cjs'), obedient);
    const argument = (word: string): string =>
      word === 'node' ? process.execPath : word.startsWith('./') ? join(dir, word) : word;
    return test((line) => synod(line.split(' ').map(argument)), dir);
  });
}

const tally = "Init == x = 0\nAdd == x' = x + 1\nNext == Add\nSmall == x < 2";
const initNext = 'INIT Init NEXT Next';
const replay = 'drive --spec ./M.tla --replay ./bug.ndjson -- node ./program.cjs';

it('measures action coverage and drives at random, with infinitely many states', () =>
  withModel(tally, initNext, async (run, dir) => {
    writeFileSync(join(dir, 'run.ndjson'), '{"trace":1,"spec":"M"}\n{"action":"Add","state":{"x":1}}\n');
    const coverage = await run('coverage ./run.ndjson --spec ./M.tla --min-actions 100');
    expect(coverage.status).toBe(0);
    expect(coverage.stdout).toMatch(/coverage of states and transitions: undefined.*x keeps growing/);
    expect((await run('coverage ./run.ndjson --spec ./M.tla --min-states 1')).status).toBe(2);
    const driven = await run('drive --spec ./M.tla --random 3 --length 5 --json -- node ./program.cjs');
    expect(JSON.parse(driven.stdout)).toMatchObject({
      exitCode: 0,
      steps: 15,
      graphSteps: { reached: 5, total: null },
    });
  }));

describe('a saved counterexample', () => {
  const perClient = String.raw`CONSTANT Client
Init == x = [c \in Client |-> <<>>]
Send(c, m) == x' = [x EXCEPT ![c] = Append(@, m)]
Next == \E c \in Client : Send(c, [to |-> Client \ {c}, text |-> "a \"b\""])
Quiet == \E c \in Client : Len(x[c]) < 2
Sym == Permutations(Client)
View == {Len(x[c]) : c \in Client}
Alias == [shown |-> 1]`;
  const ring = String.raw`Init == x = 0
Turn == x' = (x + 1) % 3
Next == Turn
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Rising == [][x' > x]_x
Done == <>(x = 5)`;

  it.each([
    ['an invariant', tally, `${initNext} INVARIANT Small`, '', 1],
    ['an initial state', `${tally}\nOne == x = 1`, `${initNext} INVARIANT One`, '', 1],
    ['a simulation', tally, `${initNext} INVARIANT Small`, ' --simulate', 1],
    ['a deadlock', "Init == x = 0\nUp == x < 2 /\\ x' = x + 1\nNext == Up", initNext, '', 0],
    ['an action property', ring, 'SPECIFICATION Spec PROPERTY Rising', '', 1],
    ['a lasso', ring, 'SPECIFICATION Spec PROPERTY Done', '', 0],
    [
      'a choice from a set',
      "Init == x = 0\nNext == x' \\in 1..3\nSmall == x < 3",
      `${initNext} INVARIANT Small`,
      '',
      1,
    ],
    ['a state beyond a constraint', tally, `${initNext} INVARIANT Small CONSTRAINT Small`, '', 2],
    [
      'SYMMETRY, VIEW and ALIAS',
      perClient,
      `${initNext} CONSTANT Client = {a, b} INVARIANT Quiet SYMMETRY Sym VIEW View ALIAS Alias`,
      '',
      1,
    ],
  ])('of %s is validated and reproduced', (_, definitions, cfg, flags, status) =>
    withModel(definitions, cfg, async (run, dir) => {
      const explored = await run(`explore ./M.tla --json --save-trace ./bug.ndjson${flags}`);
      expect(explored.status).toBe(1);
      writeFileSync(join(dir, 'result.json'), explored.stdout);
      for (const file of ['./bug.ndjson', './result.json'])
        expect((await run(`validate ${file} --spec ./M.tla`)).status).toBe(status);
      const replayed = await run(replay.replace('bug.ndjson', 'result.json'));
      expect(replayed.stdout).toContain('The bug in the design is also in the code');
      expect(replayed.status).toBe(1);
    }),
  );

  it('passes a program that rejects a step, says so, and is inconclusive for one that exits', () =>
    withModel(tally, `${initNext} INVARIANT Small`, async (run, dir) => {
      await run('explore ./M.tla --save-trace ./bug.ndjson');
      expect(readFileSync(join(dir, 'bug.ndjson'), 'utf8')).toContain('{"action":"Add","state":{"x":2}}\n');
      expect((await run(replay)).status).toBe(1);
      const fixed = await run(`${replay} 1`);
      expect(fixed.stdout).toMatch(/: not reproduced\n {2}the program rejected step 2 of 2, Add/);
      expect(fixed.status).toBe(0);
      writeFileSync(join(dir, 'program.cjs'), '');
      expect((await run(replay)).status).toBe(2);
      expectOneLine(
        await run(replay.replace('--replay', '--random 1 --replay')),
        /cannot be used with --replay/,
      );
    }));

  it.each([["Step == x' = x + 1\nSpec == x = 0 /\\ [][Step]_x"], ["Spec == x = 0 /\\ [][x' = x + 1]_x"]])(
    'of %j, which names no action, passes only a program that knows the label',
    (definitions) =>
      withModel(`${definitions}\nSmall == x < 2`, 'SPECIFICATION Spec INVARIANT Small', async (run) => {
        await run('explore ./M.tla --save-trace ./bug.ndjson');
        expect([(await run(`${replay} 0`)).status, (await run(`${replay} 1`)).status]).toEqual([2, 0]);
      }),
  );

  it('does not exist if every check passes', () =>
    withModel(ring, 'SPECIFICATION Spec', async (run, dir) => {
      const { status, stdout, stderr } = await run('explore ./M.tla --json --save-trace ./bug.ndjson');
      expect([status, existsSync(join(dir, 'bug.ndjson'))]).toEqual([0, false]);
      expect(stderr).toContain('was not written');
      writeFileSync(join(dir, 'result.json'), stdout);
      expectOneLine(await run('validate ./result.json --spec ./M.tla'), /has no counterexample/);
    }));
});
