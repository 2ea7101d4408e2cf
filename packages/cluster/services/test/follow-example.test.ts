import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Application } from '../src/index.js';
import { list } from './applications.js';
import { clientOf, memoryService } from './memory-service.js';

it('the state of the documentation tells clients about changes, also when their connections are cut', async () => {
  const page = readFileSync(new URL('../../../../docs/services.md', import.meta.url), 'utf8');
  const code = /```js\n([^`]*export function announced.*?)```/su.exec(page)?.[1] ?? '';
  const { announced } = (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as {
    readonly announced: (create: () => Application<string>) => () => unknown;
  };
  const service = memoryService(announced(() => list()));
  const client = clientOf(service);
  const heard: unknown[] = [];
  for await (const texts of client.follow(() => undefined)) {
    heard.push(texts);
    if (texts === 'a b') break;
    if (texts === 'a') service.cut();
    void client.execute(texts === 'a' ? 'b' : 'a');
  }
  expect(heard[0]).toBe('');
  expect(heard.at(-1)).toBe('a b');
  await client.close();
});
