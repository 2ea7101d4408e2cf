import { expect, it } from 'vitest';
import { explored } from './in-process.js';

// TLC lists the set of a constant when something compares or counts it, and then takes each element once.
const units = `Words == UNION {IF n = 0 THEN {<<>>} ELSE [1..n -> {"a", "b"}] : n \\in 0..2}
Init == x \\in Words
Next == Len(x) > 0 /\\ x' = Tail(x)
Seven == TLCGet("distinct") = 7
Many == TLCGet("generated") > 0`;
const cfg = 'INIT Init NEXT Next CHECK_DEADLOCK FALSE';

it('states that only TLC can count are explored, and their number is said not to be known', async () => {
  const { status, stdout } = await explored(units, `${cfg} POSTCONDITION Seven`);
  expect(status).toBe(0);
  expect(stdout).toContain('  states   7, generated not known, depth 1\n');
  expect(stdout).toMatch(/^ {2}unknown {2}generated states: TLC may take .* of `Words` \(.*, line 5\)$/mu);
  const json = await explored(units, cfg, { json: true });
  expect(JSON.parse(json.stdout)).toMatchObject({
    exitCode: 0,
    distinct: 7,
    generated: null,
    uncounted: [expect.stringContaining('`Words`')],
  });
});

// TLC finds 7 here, and 4 where the definition stands in the place of the name.
it('so it is for what the cfg file has stand for a name', async () => {
  const text = `Known == x >= 0
Two == \\E i \\in {1, 2} : i > 0
Init == x = 0
Next == x < 3 /\\ Known /\\ x' = x + 1`;
  const own = await explored(text, cfg);
  expect(own.stdout).toContain('  states   4, 4 generated, depth 4\n');
  const replaced = await explored(text, `${cfg} CONSTANT Known <- Two`);
  expect(replaced.stdout).toContain('  states   4, generated not known, depth 4\n');
});

it('a postcondition that needs this number is refused before exploration', async () => {
  await expect(explored(units, `${cfg} POSTCONDITION Many`)).rejects.toMatchObject({
    code: 'tla-unsupported',
  });
});
