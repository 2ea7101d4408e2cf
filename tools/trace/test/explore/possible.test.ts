import { join } from 'node:path';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

it.each([
  ['explore Gate.tla --cfg Gate.cfg', 0, 'checked  possible IsOpen, Closes'],
  ['explore Gate.tla --cfg Locked.cfg', 1, '_POSSIBLE IsLocked is TRUE in no state'],
  ['explore Gate.tla --cfg Locked.cfg --json', 1, /"name": ?"IsLocked"/],
  ['explore Gate.tla --cfg Gate.cfg --simulate --walks 2', 2, 'not checked: _POSSIBLE IsOpen'],
  ['explore Gate.tla --cfg Locked.cfg --until IsOpen', 0, /not checked: .*_POSSIBLE IsLocked/],
  ['validate open.ndjson --spec Gate.tla', 0, 'not checked: _POSSIBLE IsOpen'],
])('%s exits with %i', async (command, status, text) => {
  const run = await synod(command.split(' '), { cwd: join(import.meta.dirname, 'possible') });
  expect(run.stdout + run.stderr).toMatch(text);
  expect(run.status).toBe(status);
});
