import { join } from 'node:path';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

it('reports a failed assertion in JSON, and keeps the error fields', async () => {
  const cwd = join(import.meta.dirname, '../cases/pcal-assert');
  const { status, stdout, stderr } = await synod(['explore', 'Bank.tla', '--json'], { cwd });
  expect(JSON.parse(stdout)).toMatchObject({
    exitCode: 1,
    verdict: 'diverges',
    outcome: 'error',
    assertion: 'Failure of assertion at line 15, column 5.',
    path: [{ state: { pc: '"Pay"' } }, { step: 'Pay', state: { pc: '"Check"' } }],
    false: [{ text: 'Assert', line: 36 }],
  });
  expect([status, stderr]).toEqual([1, '']);
});
