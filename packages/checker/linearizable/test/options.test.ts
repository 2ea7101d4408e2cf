import { checkLinearizability, drawText, modelFor, readHistory, register } from '@synod/linearizable';
import { expect, test } from 'vitest';

test.each([
  ['checkLinearizability', () => checkLinearizability([], register(null), { second: 5 } as never)],
  ['modelFor', () => modelFor([], { model: 'lock' } as never)],
  ['readHistory', () => readHistory('', { independant: true } as never)],
  ['drawText', () => drawText({} as never, { width: 80 } as never)],
])('%s rejects an unknown option', (name, call) => {
  expect(call).toThrow(expect.objectContaining({ code: 'unknown-option' }));
  expect(call).toThrow(new RegExp(`^${name} has no option "`));
});
