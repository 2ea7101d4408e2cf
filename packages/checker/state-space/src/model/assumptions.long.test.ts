import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { deadlineAt } from '../deadline.js';
import { openSpecification } from './open-specification.js';

function open(bound: number, timeoutMs: number) {
  const dir = temporaryDir();
  const write = (name: string, body: string): void =>
    writeFileSync(join(dir, `${name}.tla`), `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====`);
  write('Abs', `ASSUME \\A a, b \\in 1..${bound} : a + b > 0\n`.repeat(200).concat('Zero == 0'));
  write('M', "VARIABLE x\nA == INSTANCE Abs\nInit == x = A!Zero\nNext == x' = x");
  writeFileSync(join(dir, 'M.cfg'), 'INIT Init NEXT Next');
  const files = { spec: join(dir, 'M.tla'), expired: deadlineAt(performance.now() + timeoutMs) };
  return openSpecification(files);
}

// Together, their budgets last a quarter of an hour.
it('a timeout stops the costly ASSUMEs of an instance', async () => {
  await expect(open(100_000, 1000)).rejects.toThrow('timed out while evaluating');
});

it('cheap ASSUMEs of an instance let the model open', async () => {
  await expect(open(2, 3_600_000)).resolves.toMatchObject({ spec: 'M' });
});
