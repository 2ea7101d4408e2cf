// V8 allows one breakpoint in a place, so concurrent searches share them.
import type { Debugger, InspectorNotification, Session } from 'node:inspector';
import { captureStack } from './location.js';
import { currentWork } from './real-work.js';

export interface Breakpoint {
  readonly location: Debugger.Location;
  /** Whether the code there writes shared state. */
  readonly condition: string;
}

const hookName = 'synod.write';
/** Each hit is slow, so after this many a breakpoint is removed until the next `perform`. */
const maxHits = 20;
/** By location. One without an ID is not set. */
const breakpoints = new Map<string, Breakpoint & { id?: string | undefined; hits: number }>();
let session: Session | undefined;
let watchers = 0;

/** Records the writes of real work. Returns the function that stops that. */
export function watchWrites(wanted: readonly Breakpoint[], attached: Session): () => void {
  if (watchers++ === 0) session = attached.on('Debugger.paused', onPause);
  Reflect.set(globalThis, Symbol.for(hookName), onHit);
  for (const breakpoint of wanted) {
    const key = Object.values(breakpoint.location).join();
    if (!breakpoints.has(key)) breakpoints.set(key, { ...breakpoint, hits: 0 });
  }
  return () => {
    if (--watchers > 0) return;
    removeWhere(() => true);
    breakpoints.clear();
    attached.off('Debugger.paused', onPause);
    session = undefined;
  };
}

/** Call it before work whose writes matter. */
export function setWriteBreakpoints(): void {
  for (const [key, breakpoint] of breakpoints) {
    breakpoint.hits = 0;
    if (breakpoint.id !== undefined) continue;
    const condition = `globalThis[Symbol.for('${hookName}')]('${key}', () => ${breakpoint.condition})`;
    session?.post('Debugger.setBreakpoint', { location: breakpoint.location, condition }, (error, reply) => {
      if (error === null) breakpoint.id = reply.breakpointId;
    });
  }
}

/** Returns whether to pause, because a breakpoint cannot be removed while its condition runs. */
function onHit(key: string, isWrite: () => boolean): boolean {
  const breakpoint = breakpoints.get(key);
  if (breakpoint !== undefined && ++breakpoint.hits > maxHits) return true;
  const writes = currentWork()?.writes;
  if (writes?.has(key) === false && isWrite()) writes.set(key, captureStack());
  return false;
}

function onPause({ params }: InspectorNotification<Debugger.PausedEventDataType>): void {
  removeWhere((id) => params.hitBreakpoints?.includes(id) === true);
}

function removeWhere(matches: (id: string) => boolean): void {
  for (const breakpoint of breakpoints.values()) {
    if (breakpoint.id === undefined || !matches(breakpoint.id)) continue;
    session?.post('Debugger.removeBreakpoint', { breakpointId: breakpoint.id });
    breakpoint.id = undefined;
  }
}
