import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { expect, it, vi } from 'vitest';
import { validateTraces } from '../src/index.js';

const crane = `---- MODULE Crane ----
EXTENDS Naturals
VARIABLE load
Init == load = 0
Lift == load' = load + 1
Light == load <= 2
====`;

it.each([
  [undefined, 3, 'conforms', 1],
  [undefined, 2, 'conforms', 0],
  [false, 3, 'conforms', 0],
  [true, 3, 'diverges', 0],
])(
  'with invariants: %s, a run of %i lifts %s with %i warnings',
  async (invariants, lifts, verdict, count) => {
    const dir = writeFiles({
      'Crane.tla': crane,
      'Crane.cfg': 'INIT Init NEXT Lift INVARIANT Light',
      'run.ndjson': `{"trace":1,"spec":"Crane"}\n${'{"action":"Lift"}\n'.repeat(lifts)}`,
    });
    const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const onWarning = vi.fn<(message: string) => void>();
    for (const options of [{}, { onWarning }])
      expect(
        await validateTraces([dir], { spec: join(dir, 'Crane.tla'), invariants, ...options }),
      ).toMatchObject({ verdict });
    for (const { mock } of [emitWarning, onWarning])
      expect(mock.calls.map(([message]) => message)).toEqual(
        Array.from({ length: count }, () => expect.stringContaining('Light is violated')),
      );
  },
);
