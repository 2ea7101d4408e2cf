import { expect, it } from 'vitest';
import { createApplication } from './application.js';

it('refuses a state machine whose rule for a full disk would be ignored', () => {
  const machine = { apply() {}, needsNoRoom: () => true };
  expect(() => createApplication(() => machine as never)).toThrow('allowedWhenDiskFull');
});
