import { join } from 'node:path';
import { loadModel, rejectWideNumbers } from '@synod/compiler/node/internal';
import { type Phases, runCheck, runPhases } from '@synod/explorer/internal';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { crossCheck } from '../../dist/checker/explore/tlc/cross-check.js';

function writeModel(guard: string, cfg: string, max: number): string {
  const data = writeFiles({ 'wide.json': '{"n": 3, "time": 4294967299}', 'narrow.json': '{"n": 3}' });
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals, Json
VARIABLES x, f
Lazy == [[i \in Nat |-> FALSE] EXCEPT ![2] = TRUE]
Init == x \in 0..${max} /\ f = [i \in UNION {{1}} |-> TRUE]
Next == x = 0 /\ x' = 1 /\ f' = [f EXCEPT ![1] = TRUE] /\ ${guard.replace('DATA', data)}
Spec == Init /\ [][Next]_<<x, f>> /\ WF_x(Next)
Moves == <>(x > 0)
View == x
====`;
  return join(
    writeFiles({ 'M.tla': text, 'M.cfg': `SPECIFICATION Spec ${cfg} CHECK_DEADLOCK FALSE` }),
    'M.tla',
  );
}

const [small, large] = [2, 100_100];
const [old, fixed] = ['2.19', '2026.12.31.120000'];
const wide = 'JsonDeserialize("DATA/wide.json").n = 3';

it.each([
  ['f[1]', '', large, old, false],
  ['f[1]', 'PROPERTY Moves', large, old, true],
  ['f[1]', 'PROPERTY Moves', large, fixed, false],
  ['Lazy[2]', 'PROPERTY Moves', small, old, false],
  ['Lazy[2]', '', large, old, true],
  ['Lazy[2]', '', large, fixed, false],
  ['f[1]', 'VIEW View', large, old, true],
  ["[<<x>> EXCEPT ![1] = @'] = <<1>>", '', large, fixed, true],
  [wide, '', large, old, true],
  [wide, '', small, old, false],
  [wide.replace('wide', 'narrow'), '', large, old, false],
])(
  'a pass of TLC with %s, "%s", %i states and version %s is in doubt: %s',
  async (guard, cfg, max, version, expected) => {
    // Stands in for a TLC that finds no violation.
    const phases: Phases = async (job) => {
      const results = await runPhases({ ...job, options: { maxStates: 1 } });
      const ending = { type: 'complete' } as const;
      const search = {
        ...results.search,
        ending,
        distinct: max + 1,
        generated: max + 2,
        externalEngine: 'TLC',
      };
      const liveness = {
        violation: undefined,
        held: job.config.properties,
        undecided: [],
        unfairLassos: [],
        isConstrained: false,
      };
      return crossCheck(job, { ...results, search, liveness, outcome: ending }, version);
    };
    const host = { optionName: String, aroundSearch: <T>(search: () => T): T => search() };
    const { conclusion } = await runCheck(writeModel(guard, cfg, max), {}, host, phases);
    expect(conclusion.unchecked.some(({ waiver }) => waiver === 'tlc-defect')).toBe(expected);
    expect(conclusion.verdict).toBe(expected ? 'inconclusive' : 'passed');
  },
);

it('an export is refused if TLC may change a number', async () => {
  const attempt = async (guard: string): Promise<void> => {
    const { modules, root, config } = await loadModel(writeModel(guard, '', small));
    rejectWideNumbers(modules, root, config);
  };
  await expect(attempt(wide)).rejects.toThrow('32-bit');
  await expect(attempt(wide.replace('wide', 'narrow'))).resolves.toBeUndefined();
});
