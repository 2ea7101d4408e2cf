import { validateTraces } from '@synod/validate';
import { expect, it } from 'vitest';
import { synod } from '../../synod.js';
import { ids, tracedMembers } from './traced-members.js';

it("validateTraces gives the result of the command for a store's traces, also when it follows them", async () => {
  const members = tracedMembers();
  for (const id of ids) await members.start(id);
  await members.write(5);
  for (const id of ids) await members.stop(id);
  const { verdict, unchecked, executions } = await validateTraces([members.directory], { together: true });
  expect([verdict, executions[0]?.engine]).toEqual(['conforms', 'window']);

  const { stdout } = await synod(['validate', '--together', members.directory, '--json']);
  const reports = executions.map(({ seconds: _, ...report }) => report);
  expect(JSON.parse(stdout)).toMatchObject(
    JSON.parse(JSON.stringify({ verdict, unchecked, executions: reports })),
  );

  const options = { together: true, follow: true, signal: AbortSignal.abort() };
  const followed = await validateTraces([members.directory], options);
  expect([followed.verdict, followed.executions[0]?.matched]).toEqual([verdict, executions[0]?.matched]);
});
