import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { assertDriven } from '../src/fast-check/index.js';
import { FairLock } from './lock/lock.js';
import { adapter } from './lock/lock-adapter.js';

const file = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');
const pages = ['check', 'reference']
  .map((part) => file(`../../../../docs/${part}/model-based-testing.md`))
  .join('');

it.each(['lock.ts', 'lock-adapter.ts', 'lock.test.ts', 'lock-trace.test.ts'])(
  'the docs page quotes the tested file %s verbatim',
  (name) => {
    const installed = file(`lock/${name}`).replaceAll("'@synod/", "'synod/");
    expect(pages).toContain(`\`\`\`ts ${name}\n${installed}\`\`\`\n`);
  },
);

it.each(['Lock.tla', 'Lock.cfg'])('%s matches the one in "Validate your program"', (name) => {
  expect(file('../../../../docs/start/validate-your-program.md')).toContain(
    `${name}\n${file(`lock/${name}`)}\`\`\`\n`,
  );
});

/** A seeded bug: the lock's owner may request it again. */
class BuggyLock extends FairLock {
  override ask(client: string): boolean {
    if (this.queue.includes(client)) return false;
    this.queue.push(client);
    return true;
  }
}

it('the shrunk behaviour and the replay options on the docs page match the actual output', async () => {
  const create = (): FairLock => new BuggyLock();
  const failing = assertDriven(new URL('lock/Lock.tla', import.meta.url), adapter(create), { seed: 1 });
  const printed = await failing.then(
    () => 'passes',
    (error: unknown) => (error as Error).message,
  );
  expect(pages).toContain(`\`\`\`text\n${printed.slice(printed.indexOf('behaviour (test'))}\n\`\`\`\n`);
});
