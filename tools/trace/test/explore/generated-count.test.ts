import { expect, it } from 'vitest';
import { explore } from './in-process.js';

// TLC normalizes a constant set when it is compared or counted, and from then on visits each element once.
const definitions = `Words == UNION {IF n = 0 THEN {<<>>} ELSE [1..n -> {"a", "b"}] : n \\in 0..2}
Init == x \\in Words
Next == Len(x) > 0 /\\ x' = Tail(x)
Seven == TLCGet("distinct") = 7
Many == TLCGet("generated") > 0`;
const cfg = 'INIT Init NEXT Next CHECK_DEADLOCK FALSE';

it('reports the number of generated states as unknown if only TLC can count them', async () => {
  const { status, stdout } = await explore(definitions, `${cfg} POSTCONDITION Seven`);
  expect(status).toBe(0);
  expect(stdout).toContain('  states   7 distinct, generated count unknown, depth 1\n');
  expect(stdout).toMatch(
    /^ {2}unknown {2}generated states: TLC may enumerate duplicate elements of `Words` \(.*, line 5\)$/mu,
  );
  const json = await explore(definitions, cfg, { json: true });
  expect(JSON.parse(json.stdout)).toMatchObject({
    exitCode: 0,
    distinct: 7,
    generated: null,
    uncounted: [expect.stringContaining('`Words`')],
  });
});

// TLC generates 7 states here, and 4 if the definition is inlined.
it('reports the number of generated states as unknown if the cfg file overrides a guard with an existential', async () => {
  const text = `Known == x >= 0
Two == \\E i \\in {1, 2} : i > 0
Init == x = 0
Next == x < 3 /\\ Known /\\ x' = x + 1`;
  const original = await explore(text, cfg);
  expect(original.stdout).toContain('  states   4 distinct, 4 generated, depth 4\n');
  const replaced = await explore(text, `${cfg} CONSTANT Known <- Two`);
  expect(replaced.stdout).toContain('  states   4 distinct, generated count unknown, depth 4\n');
});

it('rejects up front a postcondition that reads the number of generated states, if it is unknown', async () => {
  await expect(explore(definitions, `${cfg} POSTCONDITION Many`)).rejects.toMatchObject({
    code: 'tla-unsupported',
  });
});
