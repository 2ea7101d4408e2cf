// Follows "Let something expire" in docs/store/state-machine.md, and "Timers" in docs/reference/state-machine-api.md.
import { readFileSync } from 'node:fs';
import { memoryNetwork } from '@synod/log';
import { temporaryDir } from '@synod/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  type CommandContext,
  CommandRejectedError,
  type ReplicateOptions,
  replicate,
  type StateMachine,
} from '../src/index.js';
import { decodeData } from '../src/protocol/data.js';
import { encodeEntry } from '../src/protocol/entry.js';
import { createService } from '../src/server/service.js';
import { attempt } from '../src/state/completion.js';
import { createStateMachine } from '../src/state/machine.js';
import { commandEntry, listApplication } from './applications.js';
import { runTimers } from './memory-service.js';

type Code = () => StateMachine<string, unknown, void>;

const page = readFileSync(new URL('../../../../docs/store/state-machine.md', import.meta.url), 'utf8');
const example = /```js\n([^`]*export function holds.*?)```/su.exec(page)?.[1] ?? '';

/** The example, after these edits. */
async function holds(...edits: readonly (readonly [RegExp, string])[]): Promise<Code> {
  // A `data:` module cannot import a package.
  let code = example.replace(
    /^import .* 'synod\/services';$/m,
    'const { CommandRejectedError } = globalThis;',
  );
  for (const [pattern, replacement] of edits) {
    expect(code).toMatch(pattern);
    code = code.replace(pattern, replacement);
  }
  vi.stubGlobal('CommandRejectedError', CommandRejectedError);
  return (await import(`data:text/javascript,${encodeURIComponent(code)}`)).holds;
}

const noUpgrade = [/needsUpgrade:.*/, ''] as const;
const noCheck = [/if \(sessions === undefined\).*/, ''] as const;
const optionalCall = [/sessions\.open/, 'sessions?.open'] as const;
const advice = expect.stringContaining('"needsUpgrade"');

async function start(code: Code, options: Partial<ReplicateOptions> = {}) {
  const [id, members] = ['a1', ['a1']];
  const transport = memoryNetwork(members).transport(id);
  const errors: unknown[] = [];
  const log: ReplicateOptions['log'] = ({ level, fields }) =>
    void (level === 'error' && errors.push(fields['detail']));
  const member = await replicate(code, {
    id,
    members,
    transport,
    log,
    tick: 10,
    timeout: 120_000,
    ...options,
  });
  onTestFinished(() => member.stop().catch(() => {}));
  return { ...member, errors };
}

const expectSeats = (member: Awaited<ReturnType<typeof start>>, seats: readonly string[]) =>
  vi.waitFor(async () => expect(await member.read()).toEqual(seats), 120_000);

test('a hold expires in a new cluster', async () => {
  const member = await start(await holds(), { stopOnError: true });
  const expiry = vi.fn<() => void>();
  member.events.on('ended', expiry);
  await member.execute('12A');
  await expectSeats(member, []);
  await vi.waitUntil(() => expiry.mock.calls.length === 1, 120_000);
  expect(member.errors).toEqual([]);
});

test('a command that stopped its member names the remedy, and the remedy works', async () => {
  const options = { data: temporaryDir(), stopOnError: true };
  const failure = { code: 'apply-failed', message: advice };
  const first = await start(await holds(noUpgrade, noCheck), options);
  first.execute('12A').catch(() => {});
  await expect(first.stopped).rejects.toMatchObject(failure);

  const withoutCheck = await start(await holds(noCheck), options);
  await expect(withoutCheck.stopped).rejects.toMatchObject(failure);

  const repaired = await start(await holds(), options);
  await repaired.execute('12B');
  await expectSeats(repaired, []);
  expect(repaired.errors).toEqual([]);
});

test('without stopOnError, the caller gets the remedy', async () => {
  const member = await start(await holds(noUpgrade, noCheck));
  await expect(member.execute('12A')).rejects.toMatchObject({ code: 'refused', message: advice });
});

function applied(application: unknown, { isUpgraded = false, stopOnError = false } = {}) {
  const machine = createStateMachine(application as StateMachine, { stopOnError });
  const entry = commandEntry(1, 1, '12A');
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  machine.apply(2, encodeEntry(isUpgraded ? { type: 'upgrade' } : { type: 'forget', sessions: [] }));
  machine.apply(3, entry);
  const outcome = machine.outcomeOf(3, entry);
  const shown = outcome.type === 'answered' && decodeData(outcome.answer);
  const stored = decodeData(machine.sessions.get(1)?.results.get(1) ?? new Uint8Array());
  return { machine, shown, stored };
}

test('the remedy is in no stored result, and the repaired code replays to the same checksums', async () => {
  const { machine, stored } = applied((await holds(noUpgrade, noCheck))());
  const message = "Cannot read properties of undefined (reading 'open')";
  expect(stored).toEqual({ refused: { code: 'refused', message } });
  const { recentDigest, unordered } = machine;
  expect(applied((await holds())()).machine).toMatchObject({ recentDigest, unordered });
});

test('an optional call still opens no session before the upgrade, with or without `needsUpgrade`', async () => {
  for (const code of [await holds(noUpgrade, noCheck, optionalCall), await holds(noCheck, optionalCall)]) {
    const { machine, shown } = applied(code());
    expect([shown, machine.query(null), machine.sessions.size]).toEqual([{}, ['12A'], 1]);
  }
});

type Sessions = NonNullable<CommandContext['sessions']>;
const missing = undefined as unknown as Sessions & { readonly size: number };

test.each<[string, (sessions: Sessions) => unknown, boolean, boolean]>([
  ['`open`', (sessions) => sessions.open(1), false, true],
  ['`renew`', (sessions) => sessions.renew(1), false, true],
  ['`close`', (sessions) => sessions.close(1), false, true],
  ['destructuring', ({ open }: { open: unknown }) => open, false, true],
  ['another property', () => missing.size, false, false],
  ['another `open` after the upgrade', () => missing.open(1), true, false],
])('the error of %s', (_, use, isUpgraded, hasAdvice) => {
  const application = listApplication({ apply: (_seat, { sessions }) => use(sessions as Sessions) });
  const { shown, stored } = applied(application, { isUpgraded });
  const fatal = attempt(() => applied(application, { isUpgraded, stopOnError: true }));
  const texts = [
    JSON.stringify(shown),
    'thrown' in fatal ? String(fatal.thrown) : '',
    JSON.stringify(stored),
  ];
  expect(texts.map((text) => text.includes('needsUpgrade'))).toEqual([hasAdvice, hasAdvice, false]);
});

test('the example fails with too-old, and stops no member, while another member is down', async () => {
  const machine = createStateMachine((await holds())() as StateMachine, { stopOnError: true });
  machine.apply(1, encodeEntry({ type: 'open', ttl: 1000 }));
  const log = {
    async propose(entry: Uint8Array) {
      machine.apply(2, entry);
      return 2;
    },
    applied: async () => {},
    status: () => ({}),
  };
  const { send } = createService(
    machine,
    log as never,
    { members: [], quarantine: { isActive: false } } as never,
  );
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const outcome = await runTimers(send(commandEntry(1, 1, '12A')));
  expect(outcome.type === 'answered' && decodeData(outcome.answer)).toMatchObject({
    refused: { code: 'too-old' },
  });
});
