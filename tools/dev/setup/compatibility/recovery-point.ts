// The data of a state machine with a recovery point that spans two deployments, one of them a rehearsed switch.
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import type { ReplicateOptions, ServiceError, StateMachine, StateMachineMember } from '@synod/services';
import { importPackage, type Scratch, until, withScratch } from './clone.js';
import { takeSnapshot, untilReported } from './machine-versions.js';
import { type Files, pack, unpack } from './stored-data.js';

export interface RecoverySample {
  /** The data directory `stopped/`, and `crashed/`, whose log also has later commands and the digests of their results. */
  readonly files: Files;
  /** What each way to start gives: a state, or the code of an error. */
  readonly outcomes: Readonly<Record<string, string>>;
}

export interface Variant {
  /** Marks each command in the state, which so shows under which code it last ran. */
  readonly rules: string;
  readonly machineVersion?: number;
  readonly result?: (count: number) => object;
  readonly isMisreading?: boolean;
}

type Orders = StateMachine<string, object, null, string>;
type Member = StateMachineMember<string, object, null, string>;

export function orders({ rules, machineVersion = 1, result, isMisreading = false }: Variant): Orders {
  let state: string[] = [];
  return {
    machineVersion,
    migrate: () => void state.push('migrate'),
    apply(command) {
      const count = state.push(`${command}@${rules}`);
      return result?.(count) ?? { count, isSaved: true };
    },
    query: () => state.join(' '),
    snapshot: () => [JSON.stringify(state)],
    async restore(chunks) {
      const stored = (await json(chunks)) as string[];
      state = isMisreading ? [] : stored;
    },
  };
}

const latest: Variant = { rules: 'b', machineVersion: 2 };

export async function start(
  root: string,
  { dir, defer }: Scratch,
  name: string,
  variant: Variant,
  overrides: Partial<ReplicateOptions> = {},
): Promise<Member> {
  const { replicate } = await importPackage(root, 'services');
  const transport = (await importPackage(root, 'log')).memoryNetwork(['a1']).transport('a1');
  const { members = ['a1'] } = overrides;
  const options = {
    id: 'a1',
    members,
    cluster: 'shop',
    data: join(dir, name),
    ...(Array.isArray(members) && { transport }),
  };
  const common = { tick: 5, timeout: 120_000, check: false, log: () => {} };
  const member = await replicate(() => orders(variant), { ...options, ...common, ...overrides });
  defer(() => member.stop());
  return member;
}

export function writeRecoverySample(root: string): Promise<RecoverySample> {
  return withScratch(async (scratch) => {
    const first = await start(root, scratch, 'stopped', { rules: 'a' });
    await first.execute('compacted');
    await takeSnapshot(first);
    await first.execute('kept');
    await first.stop();

    const second = await start(root, scratch, 'stopped', { rules: 'b' });
    await second.execute('deployed');
    await second.stop();
    unpack(pack(join(scratch.dir, 'stopped')), join(scratch.dir, 'unconfirmed'));

    const third = await start(root, scratch, 'stopped', latest);
    // The second deployment has changed the rules without a version.
    if (third.status().unconfirmed !== undefined) await third.confirmState();
    await until('the switch', () => third.status().machineVersion === 2);
    // A switch is followed by a snapshot. If that came later, it could replace the commands that must be in the log.
    await until('its snapshot', () => third.status().oldestRelease !== '1.6.0');
    await third.execute('switched');
    await third.stop();

    unpack(pack(join(scratch.dir, 'stopped')), join(scratch.dir, 'crashed'));
    const last = await start(root, scratch, 'crashed', latest, { snapshotOnStop: false });
    await last.execute('logged');
    await untilReported(last);
    await last.stop();

    const files = pack(scratch.dir);
    return { files, outcomes: await readRecoverySample(root, files) };
  });
}

export async function readRecoverySample(root: string, files: Files): Promise<RecoverySample['outcomes']> {
  const read = (name: string, variant: Variant, startFrom?: ReplicateOptions['startFrom']): Promise<string> =>
    withScratch(async (scratch) => {
      unpack(files, scratch.dir);
      const member = await start(root, scratch, name, variant, { startFrom });
      return member.read(null).catch(() => member.stopped.then(() => 'stopped'));
    }).catch((error: unknown) => (error as ServiceError).code);
  const withResult = (result: (count: number) => object): Variant => ({ ...latest, result });
  const readDoubt = async (scratch: Scratch): Promise<string> => {
    unpack(files, scratch.dir);
    const member = await start(root, scratch, 'unconfirmed', { rules: 'b' });
    await member.read(null);
    return member.status().unconfirmed === undefined ? 'confirmed' : 'unconfirmed';
  };
  // Baselines before 1.3.0 lack this directory.
  const hasDoubt = Object.keys(files).some((name) => name.startsWith('unconfirmed/'));
  return {
    ...(hasDoubt && { 'after an undeclared change': await withScratch(readDoubt) }),
    'same code': await read('stopped', latest),
    'new rules': await read('stopped', { ...latest, rules: 'c' }),
    'misreading code': await read('stopped', { ...latest, isMisreading: true }),
    'from the log': await read('stopped', latest, 'log'),
    'from the oldest snapshot': await read('stopped', { ...latest, rules: 'c' }, 0),
    'after a crash': await read('crashed', latest),
    'keys in another order': await read(
      'crashed',
      withResult((count) => ({ isSaved: true, count })),
    ),
    'other results': await read(
      'crashed',
      withResult((count) => ({ count })),
    ),
  };
}
