import type { Debugger as Protocol, Session } from 'node:inspector';
import { runInThisContext } from 'node:vm';
import { testRunner } from './test-runner.js';

export interface Debugger {
  /** It is in the same thread, so it answers at once. */
  readonly session: Session;
  /** Those with a URL. */
  readonly scripts: Protocol.ScriptParsedEventDataType[];
  readonly detach: () => void;
  users: number;
}

const key = Symbol.for('synod.debugger');

/** Under Jest, Node has another global object than this module. */
export const realGlobal: object = runInThisContext('globalThis');

/** Undefined if the process cannot use its inspector. Searches share one session, because each must read every script. */
export async function attachDebugger(): Promise<Debugger | undefined> {
  if (!process.features.inspector || Reflect.has(process, 'permission')) return undefined;
  const inspector = await import('node:inspector');
  const attached: Debugger = Reflect.get(realGlobal, key) ?? connect(new inspector.Session());
  attached.users += 1;
  return attached;
}

function connect(session: Session): Debugger {
  const { mayCollectCoverage } = testRunner();
  const detach = (): void => {
    // When the last debugger leaves, V8 forgets its block coverage, so untested branches would count as covered.
    if (--attached.users > 0 || mayCollectCoverage) return;
    session.disconnect();
    Reflect.deleteProperty(realGlobal, key);
  };
  const attached: Debugger = { session, scripts: [], detach, users: 0 };
  session.connect();
  session.on('Debugger.scriptParsed', ({ params }) => {
    // An inline source map would take as much memory as the script.
    if (params.url !== '') attached.scripts.push({ ...params, sourceMapURL: '' });
  });
  session.post('Debugger.enable', { maxScriptsCacheSize: 0 });
  Reflect.set(realGlobal, key, attached);
  return attached;
}
