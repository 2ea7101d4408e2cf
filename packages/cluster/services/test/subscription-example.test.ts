import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { StateMachine } from '../src/index.js';
import { listApplication } from './applications.js';
import { clientOf, memoryService } from './memory-service.js';

it('the subscription example from the documentation delivers changes across lost connections', async () => {
  const page = readFileSync(new URL('../../../../docs/store/state-machine.md', import.meta.url), 'utf8');
  const code = /```js\n([^`]*export function withSubscriptions.*?)```/su.exec(page)?.[1] ?? '';
  const { withSubscriptions } = (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as {
    readonly withSubscriptions: (create: () => StateMachine<string>) => () => unknown;
  };
  const service = memoryService(withSubscriptions(() => listApplication()));
  const client = clientOf(service);
  const received: unknown[] = [];
  for await (const texts of client.subscribe(() => undefined)) {
    received.push(texts);
    if (texts === 'a b') break;
    if (texts === 'a') service.dropConnections();
    void client.execute(texts === 'a' ? 'b' : 'a');
  }
  expect(received[0]).toBe('');
  expect(received.at(-1)).toBe('a b');
  await client.close();
});
